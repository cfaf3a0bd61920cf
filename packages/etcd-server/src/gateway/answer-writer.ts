import type { ReadTurns } from '../server/read-turns.js';
import { decodeMessage } from './decode-message.js';
import { jsonPieces, pieceLength, shortBytes } from './json-pieces.js';

/** A character of JSON takes as long to write as so many bytes of a stored record take to read. */
const bytesPerCharacter = 4;

/**
 * What services answer, as JSON. Long answers are written while they leave, a piece at a time: they take turns with all else that a member
 * has to do, and their text is never there as a whole.
 */
export class AnswerWriter {
  readonly #turns: ReadTurns;

  constructor(turns: ReadTurns) {
    this.#turns = turns;
  }

  message(bytes: Uint8Array, name: string): string | AsyncIterable<Uint8Array> {
    return bytes.length <= shortBytes ? decodeMessage(bytes, name) : this.#inTurns(jsonPieces(bytes, name));
  }

  /** A line for each of the messages, all of one kind. */
  async *lines(messages: readonly Uint8Array[], name: string): AsyncGenerator<Uint8Array, undefined> {
    if (messages.length === 1 && messages[0]!.length <= shortBytes) yield Buffer.from(lineOf(messages[0]!, name));
    else yield* this.#inTurns(linePieces(messages, name));
  }

  async *#inTurns(pieces: Iterator<string, undefined>): AsyncGenerator<Uint8Array, undefined> {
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
