/** A record in a key-value file is invalid. */
export class RecordError extends Error {
  override readonly name = 'RecordError';
  /** Lines and columns count from 1. Columns count characters. */
  readonly line: number;
  readonly column: number;

  constructor(file: string, { line, column }: { readonly line: number; readonly column: number }, problem: string) {
    super(`${file}: line ${line}, column ${column}: ${problem}`);
    this.line = line;
    this.column = column;
  }
}

/** A problem in a line, and its 0-based character offset. */
export interface Flaw {
  readonly at: number;
  readonly problem: string;
}
