/** JSON with 64-bit numbers in it, for what is written rarely. */
export function toJson(value: unknown): string {
  return JSON.stringify(value, (_key, one: unknown) => (typeof one === 'bigint' ? { $bigint: one.toString() } : one));
}

/** What `toJson` gave. Throws on anything that is no JSON. */
export function fromJson(text: string): unknown {
  return JSON.parse(text, (_key, one: unknown) => {
    const isBigint = typeof one === 'object' && one !== null && '$bigint' in one && typeof one.$bigint === 'string';
    return isBigint ? BigInt(one.$bigint as string) : one;
  });
}
