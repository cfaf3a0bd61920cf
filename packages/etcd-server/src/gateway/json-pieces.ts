import { MessageReader } from './decode-message.js';
import { fieldsOf } from './message-fields.js';
import type { Field } from './message-fields.js';

/** Messages of up to this many bytes are converted in one step, which takes negligible time. */
export const shortBytes = 64 * 1024;
/** The number of characters at which the accumulated JSON text is yielded as a piece. */
export const pieceLength = 64 * 1024;
/** The bytes that are base64-encoded into one piece. It is a multiple of 3, so pieces need no padding. */
const bytesPerPiece = 48 * 1024;
/** The number of fields that are scanned between two yields. */
const fieldsPerStep = 20_000;

/** Consecutive occurrences of one field: the offsets of its first tag, its last tag and its end. */
interface Run {
  readonly start: number;
  last: number;
  end: number;
}

/**
 * Generates the output of `decodeMessage` in pieces of bounded size, each of which takes at most a few milliseconds. A
 * step that produced no text yields an empty piece.
 */
export function* jsonPieces(bytes: Uint8Array, message: string): Generator<string, undefined> {
  const pieces = new Pieces(bytes);
  yield* pieces.object(bytes.length, message);
  yield pieces.take();
}

class Pieces {
  readonly #message: MessageReader;
  #text = '';

  constructor(bytes: Uint8Array) {
    this.#message = new MessageReader(bytes);
  }

  /** Returns and clears the text written since the last call. */
  take(): string {
    const text = this.#text;
    this.#text = '';
    return text;
  }

  *object(length: number, message: string): Generator<string, undefined> {
    const { reader } = this.#message;
    const end = reader.pos + length;
    const members = yield* this.#runs(end, message);
    let before = '{';
    for (const [field, runs] of members) {
      this.#text += `${before}"${field.name}":`;
      before = ',';
      if (field.isRepeated) yield* this.#list(field, runs);
      else {
        const { last } = runs.at(-1)!;
        reader.pos = last;
        if (!this.#writeShort(field)) yield* this.#long(field);
      }
    }
    this.#text += before === '{' ? '{}' : '}';
    reader.pos = end;
  }

  /** Locates all occurrences of each field. Fields are ordered by their first occurrence. */
  *#runs(end: number, message: string): Generator<string, Map<Field, Run[]>> {
    const { reader } = this.#message;
    const { byNumber } = fieldsOf(message);
    const members = new Map<Field, Run[]>();
    let current: Field | undefined;
    let run: Run | undefined;
    for (let fields = 1; reader.pos < end; fields += 1) {
      const start = reader.pos;
      const tag = reader.uint32();
      const field = byNumber.get(tag >>> 3);
      reader.skip(tag);
      if (run === undefined || field !== current) {
        current = field;
        run = { start, last: start, end: reader.pos };
        const runs = field === undefined ? undefined : members.get(field);
        if (runs !== undefined) runs.push(run);
        else if (field !== undefined) members.set(field, [run]);
      }
      run.last = start;
      run.end = reader.pos;
      if (fields % fieldsPerStep === 0) yield this.take();
    }
    return members;
  }

  *#list(field: Field, runs: readonly Run[]): Generator<string, undefined> {
    const { reader } = this.#message;
    let before = '[';
    for (const { start, end } of runs) {
      reader.pos = start;
      while (reader.pos < end) {
        this.#text += before;
        before = ',';
        if (!this.#writeShort(field)) yield* this.#long(field);
        if (this.#text.length >= pieceLength) yield this.take();
      }
    }
    this.#text += ']';
  }

  /** Writes the next field's value. Returns false without consuming it if it is large and needs `#long`. */
  #writeShort(field: Field): boolean {
    const { reader } = this.#message;
    const start = reader.pos;
    const tag = reader.uint32();
    if (field.type === 'message' || field.type === 'bytes') {
      const first = reader.pos;
      const isLong = reader.uint32() > shortBytes;
      reader.pos = isLong ? start : first;
      if (isLong) return false;
    }
    this.#text += this.#message.values(tag, field);
    return true;
  }

  #long({ type, typeName }: Field): Generator<string, undefined> {
    const { reader } = this.#message;
    reader.uint32();
    const length = reader.uint32();
    return type === 'message' ? this.object(length, typeName) : this.#base64(length);
  }

  *#base64(length: number): Generator<string, undefined> {
    const { reader } = this.#message;
    const end = reader.pos + length;
    this.#text += '"';
    while (reader.pos < end) {
      const start = reader.pos;
      reader.pos = Math.min(end, start + bytesPerPiece);
      this.#text += this.#message.base64(start, reader.pos);
      yield this.take();
    }
    this.#text += '"';
  }
}
