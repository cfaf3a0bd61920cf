/** The `code` of an error after which a call's outcome is unknown. */
export const undeterminedCode = 'UNDETERMINED';

/** Returns the label under which a failure is counted: its string `code` if it has one, otherwise its name. */
export function codeOf(failure: unknown): string {
  if (!(failure instanceof Error)) return 'UNKNOWN';
  return 'code' in failure && typeof failure.code === 'string' ? failure.code : failure.name;
}
