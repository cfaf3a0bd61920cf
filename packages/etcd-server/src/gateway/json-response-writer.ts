import type { ReadTurns } from '../server/read-turns.js';
import { decodeMessage } from './decode-message.js';
import { jsonPieces, pieceLength, shortBytes } from './json-pieces.js';

/** Writing one JSON character costs as much time as reading this many bytes of a stored record. */
const bytesPerCharacter = 4;

const lineStart = '{"result":';
const lineEnd = '}\n';

/** Writes service responses as JSON. It generates a large response in pieces, and yields to the event loop between them. */
export class JsonResponseWriter {
  readonly #turns: ReadTurns;

  constructor(turns: ReadTurns) {
    this.#turns = turns;
  }

  /** Writes a unary response. A large one is generated as it is sent, so its full text is never in memory. */
  message(bytes: Uint8Array, name: string): string | AsyncIterable<Uint8Array> {
    return bytes.length <= shortBytes ? decodeMessage(bytes, name) : this.#inChunks(jsonPieces(bytes, name));
  }

  /**
   * Yields one whole line per message. Each becomes one HTTP chunk, as in etcd, and clients such as etcd3gw parse each
   * chunk as one JSON value. All messages have the type `name`.
   */
  async *lines(messages: readonly Uint8Array[], name: string): AsyncGenerator<Uint8Array, undefined> {
    for (const message of messages) {
      if (message.length > shortBytes) yield this.#longLine(message, name);
      else if (messages.length === 1) yield shortLine(message, name);
      else yield this.#turns.run(() => shortLine(message, name), costOf);
    }
  }

  async #longLine(message: Uint8Array, name: string): Promise<Uint8Array> {
    const pieces: Uint8Array[] = [Buffer.from(lineStart)];
    for await (const piece of this.#inChunks(jsonPieces(message, name))) pieces.push(piece);
    pieces.push(Buffer.from(lineEnd));
    // One revision may have hundreds of megabytes, so joining the pieces also has to yield.
    const line = Buffer.allocUnsafe(pieces.reduce((sum, { length }) => sum + length, 0));
    let at = 0;
    for (const piece of pieces) {
      await this.#turns.run(
        () => line.set(piece, at),
        () => piece.length,
      );
      at += piece.length;
    }
    return line;
  }

  async *#inChunks(pieces: Iterator<string, undefined>): AsyncGenerator<Uint8Array, undefined> {
    for (;;) {
      const { value } = await this.#turns.run(
        () => pieces.next(),
        ({ value: piece }) => (piece === '' ? pieceLength : (piece?.length ?? 0)) * bytesPerCharacter,
      );
      if (value === undefined) return;
      if (value !== '') yield Buffer.from(value);
    }
  }
}

function shortLine(message: Uint8Array, name: string): Uint8Array {
  return Buffer.from(`${lineStart}${decodeMessage(message, name)}${lineEnd}`);
}

function costOf({ length }: Uint8Array): number {
  return length * bytesPerCharacter;
}
