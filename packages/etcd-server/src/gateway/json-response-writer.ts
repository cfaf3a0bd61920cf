import type { ReadTurns } from '../server/read-turns.js';
import { decodeMessage } from './decode-message.js';
import { jsonPieces, pieceLength, shortBytes } from './json-pieces.js';

/** Writing one JSON character costs as much time as reading this many bytes of a stored record. */
const bytesPerCharacter = 4;

/**
 * Writes service responses as JSON. A large response is generated in pieces as it is sent, yielding to the event loop
 * between them. Its full text is never in memory.
 */
export class JsonResponseWriter {
  readonly #turns: ReadTurns;

  constructor(turns: ReadTurns) {
    this.#turns = turns;
  }

  message(bytes: Uint8Array, name: string): string | AsyncIterable<Uint8Array> {
    return bytes.length <= shortBytes ? decodeMessage(bytes, name) : this.#inChunks(jsonPieces(bytes, name));
  }

  /** Writes one line per message. All messages have the type `name`. */
  async *lines(messages: readonly Uint8Array[], name: string): AsyncGenerator<Uint8Array, undefined> {
    if (messages.length === 1 && messages[0]!.length <= shortBytes) yield Buffer.from(lineOf(messages[0]!, name));
    else yield* this.#inChunks(linePieces(messages, name));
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

function lineOf(message: Uint8Array, name: string): string {
  return `{"result":${decodeMessage(message, name)}}\n`;
}

function* linePieces(messages: readonly Uint8Array[], name: string): Generator<string, undefined> {
  let text = '';
  for (const message of messages) {
    if (message.length <= shortBytes) text += lineOf(message, name);
    else {
      yield `${text}{"result":`;
      yield* jsonPieces(message, name);
      text = '}\n';
    }
    if (text.length < pieceLength) continue;
    yield text;
    text = '';
  }
  yield text;
}
