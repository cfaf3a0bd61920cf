/** Encodes a value that may contain bigints as JSON. It is slow, and meant for data that is rarely written. */
export function toJson(value: unknown): string {
  return JSON.stringify(value, (_key, one: unknown) => (typeof one === 'bigint' ? { $bigint: one.toString() } : one));
}

/** Decodes the output of `toJson`. Throws on invalid JSON. */
export function fromJson(text: string): unknown {
  return JSON.parse(text, (_key, one: unknown) => {
    const isBigint = typeof one === 'object' && one !== null && '$bigint' in one && typeof one.$bigint === 'string';
    return isBigint ? BigInt(one.$bigint as string) : one;
  });
}
