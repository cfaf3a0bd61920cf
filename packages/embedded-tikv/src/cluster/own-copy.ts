/** Deep-copies a value, including its bytes, so that a caller who inspects the cluster can modify the result. */
export function ownCopy<T>(value: T): T;
export function ownCopy(value: unknown): unknown {
  if (value instanceof Uint8Array) return Uint8Array.from(value);
  if (Array.isArray(value)) return value.map((one: unknown) => ownCopy(one));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, ownCopy(field)]));
}
