/**
 * Makes an object and the objects inside it safe for `JSON.stringify`, which then writes their bigints as strings.
 * Returns the same object. Objects that already have a `toJSON` method are left alone. Use it only on objects that you
 * created.
 */
export function jsonReady<T>(value: T): T {
  if (typeof value === 'object' && value !== null && !('toJSON' in value) && !ArrayBuffer.isView(value)) prepare(value);
  return value;
}

function prepare(value: object): void {
  let hasBigint = false;
  for (const name in value) {
    const part: unknown = value[name as keyof typeof value];
    if (typeof part === 'bigint') hasBigint = true;
    else jsonReady(part);
  }
  if (hasBigint) Object.defineProperty(value, 'toJSON', hidden);
}

function textsForBigints(this: object): unknown {
  const text = (part: unknown): unknown => (typeof part === 'bigint' ? String(part) : part);
  if (Array.isArray(this)) return this.map(text);
  return Object.fromEntries(Object.entries(this).map(([name, part]) => [name, text(part)]));
}

const hidden: PropertyDescriptor = { value: textsForBigints, configurable: true };
