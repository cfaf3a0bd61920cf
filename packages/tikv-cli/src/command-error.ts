/** The exit codes of the `tikv` command. */
export const exitCodes = {
  ok: 0,
  failed: 1,
  usage: 2,
  notFound: 3,
  undetermined: 4,
  unsafe: 5,
  badDump: 6,
  interrupted: 130,
} as const;

export type FailureKind = Exclude<keyof typeof exitCodes, 'ok'>;

/** A failure with a message for the user. Its kind selects the exit code. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
  readonly kind: FailureKind;

  constructor(kind: FailureKind, message: string, options?: ErrorOptions) {
    super(message, options);
    this.kind = kind;
  }
}
