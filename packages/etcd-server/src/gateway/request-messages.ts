import { StatusCode, StatusError } from '@tikv-client/transport';
import { encodeMessage, JsonMessageError } from './encode-message.js';
import { JsonSyntaxError, parseJson } from './json-syntax.js';

/**
 * The messages of a request: one for a plain call, any number for a stream.
 * @param texts Each holds whole JSON values.
 * @param nextTurn Waits until others have had their turn: for requests of many thousand values.
 * @throws JsonSyntaxError or JsonMessageError, StatusError for a message that is too long
 */
export async function* messagesOf(
  texts: Iterable<string> | AsyncIterable<string>,
  name: string,
  maxBytes: number,
  nextTurn: () => Promise<void>,
): AsyncGenerator<Uint8Array, undefined> {
  for await (const text of texts) {
    for (const node of parseJson(text)) {
      if (node === undefined) {
        await nextTurn();
        continue;
      }
      const encoding = encodeMessage(node, name, text);
      let step = encoding.next();
      for (; step.done !== true; step = encoding.next()) await nextTurn();
      const message = step.value;
      if (message.length > maxBytes) {
        const words = `grpc: received message larger than max (${message.length} vs. ${maxBytes})`;
        throw new StatusError(StatusCode.RESOURCE_EXHAUSTED, words);
      }
      yield message;
    }
  }
}

/** The message of a call that takes one, which it has even without a body. What follows it is nobody's. */
export async function firstOf(messages: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  for await (const message of messages) return message;
  return new Uint8Array();
}

/** A stream is told nothing of what cannot be read: its requests end there. */
export async function* untilBroken(messages: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, undefined> {
  try {
    yield* messages;
  } catch (error) {
    if (!isUnreadable(error)) throw error;
  }
}

export function isUnreadable(error: unknown): error is Error {
  return error instanceof JsonSyntaxError || error instanceof JsonMessageError;
}
