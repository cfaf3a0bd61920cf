import { StatusCode, StatusError } from '@tikv-client/transport';
import { encodeMessage, JsonMessageError } from './encode-message.js';
import { JsonSyntaxError, parseJson } from './json-syntax.js';

/**
 * Encodes the messages of a request: one for a unary call, and any number for a stream.
 * @param texts Each holds complete JSON values.
 * @param nextTurn Yields to the event loop. It is called for requests with thousands of values.
 * @throws JsonSyntaxError, JsonMessageError, or StatusError for a message that is too large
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
        const details = `grpc: received message larger than max (${message.length} vs. ${maxBytes})`;
        throw new StatusError(StatusCode.RESOURCE_EXHAUSTED, details);
      }
      yield message;
    }
  }
}

/** Returns the first message and ignores the rest. An empty body counts as an empty message. */
export async function firstOf(messages: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  for await (const message of messages) return message;
  return new Uint8Array();
}

/** Silently ends a request stream at the first message that cannot be parsed. */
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
