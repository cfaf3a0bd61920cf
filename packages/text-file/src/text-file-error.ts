/** The reason why a file could not be read as text. */
export type TextFileErrorKind = 'unreadable' | 'too-large' | 'encoding' | 'too-deep';

/** A place in a text. Both numbers start at 1, and the column counts UTF-16 code units. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** A file that cannot be read as text. The message names the file but never quotes it, because it may hold secrets. */
export class TextFileError extends Error {
  override readonly name = 'TextFileError';
  readonly kind: TextFileErrorKind;
  /** Where the problem is, for the kinds `encoding` and `too-deep`. */
  readonly position: Position | undefined;
  /** The system's error code, such as `ENOENT`, for the kind `unreadable`. */
  readonly code: string | undefined;

  constructor(
    kind: TextFileErrorKind,
    file: string,
    problem: string,
    { position, cause }: { readonly position?: Position; readonly cause?: NodeJS.ErrnoException } = {},
  ) {
    const where = position === undefined ? '' : `: line ${position.line}, column ${position.column}:`;
    super(`${file}${where} ${problem}`, cause === undefined ? undefined : { cause });
    this.kind = kind;
    this.position = position;
    this.code = cause?.code;
  }
}

/** The position of the character that follows `before`. */
export function positionAfter(before: string): Position {
  const lines = before.split(/\r\n?|\n/);
  return { line: lines.length, column: lines.at(-1)!.length + 1 };
}
