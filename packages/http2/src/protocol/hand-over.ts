/** Shorter messages are copied anyway, which costs less than tracking them in `handedOver`. */
const minBytes = 64 * 1024;

const handedOver = new WeakSet<Uint8Array>();

/**
 * Declares that a message will never be modified again, and returns it. A server or a stream then sends it without the
 * copy that it otherwise makes, which blocks the event loop for about a millisecond per megabyte.
 *
 * @example
 * ```ts
 * const handler: UnaryHandler = (request) => handOver(encodeLargeResponse(request));
 * ```
 */
export function handOver<Message extends Uint8Array>(message: Message): Message {
  if (message.length >= minBytes) handedOver.add(message);
  return message;
}

/** Whether `handOver` lets a message be sent without a copy. */
export function isHandedOver(message: Uint8Array): boolean {
  return message.length >= minBytes && handedOver.has(message);
}
