/** What stands in a failure's `code` when nobody can tell whether a call took effect. */
export const undeterminedCode = 'UNDETERMINED';

/** What a failure is counted under: the literal `code` of our errors, the name of any other. */
export function codeOf(failure: unknown): string {
  if (!(failure instanceof Error)) return 'UNKNOWN';
  return 'code' in failure && typeof failure.code === 'string' ? failure.code : failure.name;
}
