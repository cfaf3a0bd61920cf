/** Total bytes of all keys and values in a message, at any depth. Approximates the wire size of a large message. */
export function payloadBytes(message: object): number {
  let bytes = 0;
  if (Array.isArray(message)) {
    for (const part of message as unknown[]) bytes += fieldBytes(part);
  } else {
    for (const name in message) bytes += fieldBytes((message as Readonly<Record<string, unknown>>)[name]);
  }
  return bytes;
}

function fieldBytes(field: unknown): number {
  if (typeof field !== 'object' || field === null) return 0;
  return field instanceof Uint8Array ? field.length : payloadBytes(field);
}
