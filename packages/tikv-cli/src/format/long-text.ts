import { toJson } from './escape.js';

/**
 * Text that may be too long to build as one string, and is then produced in pieces. Escaping can turn a value of 8 MiB
 * into 48 Mi characters. No piece ends inside a surrogate pair.
 */
export type LongText = string | Generator<string, void>;

/** Bytes are rendered this many at a time. A multiple of 3 needs no base64 padding between pieces. */
export const pieceBytes = 3 * 2 ** 13;

/** Renders bytes, in pieces if they are long. `cutBefore` may move the end of a piece back by a few bytes. */
export function renderBytes(
  bytes: Buffer,
  render: (piece: Buffer) => string,
  cutBefore: (bytes: Buffer, end: number) => number = (_, end) => end,
): LongText {
  if (bytes.length <= pieceBytes) return render(bytes);
  return (function* () {
    for (let start = 0; start < bytes.length;) {
      const end = start + pieceBytes < bytes.length ? cutBefore(bytes, start + pieceBytes) : bytes.length;
      yield render(bytes.subarray(start, end));
      start = end;
    }
  })();
}

/** The last cut up to `end` that splits neither a UTF-8 character nor text such as `\x41`, which is escaped as a whole. */
export function textBoundary(bytes: Buffer, end: number): number {
  const nearest = (from: number, isBoundary: (byte: number) => boolean): number =>
    [from, from - 1, from - 2, from - 3].find((at) => isBoundary(bytes[at]!)) ?? from;
  const characterStart = nearest(end, (byte) => (byte & 0xc0) !== 0x80);
  return nearest(characterStart, (byte) => byte === 0x5c);
}

/** Joins the fields of a line with tabs. */
export function joinFields(...fields: LongText[]): LongText {
  if (fields.every((field) => typeof field === 'string')) return fields.join('\t');
  return (function* () {
    for (const [index, field] of fields.entries()) {
      if (index > 0) yield '\t';
      yield* typeof field === 'string' ? [field] : field;
    }
  })();
}

/** Like `toJson`, for an object whose own fields may be `LongText`. */
export function toLongJson(fields: object): LongText {
  if (!Object.values(fields).some(isInPieces)) return toJson(fields);
  return (function* () {
    const defined = Object.entries(fields).filter(([, value]) => value !== undefined);
    for (const [index, [name, value]] of defined.entries()) {
      yield `${index === 0 ? '{' : ','}${toJson(name)}:`;
      if (isInPieces(value)) {
        yield '"';
        for (const piece of value) yield toJson(piece).slice(1, -1);
        yield '"';
      } else {
        yield toJson(value);
      }
    }
    yield '}';
  })();
}

function isInPieces(value: unknown): value is Generator<string, void> {
  return typeof value === 'object' && value !== null && 'next' in value;
}
