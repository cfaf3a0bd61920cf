/** A value that `writeJson` accepts. Bigints are written as numbers, and `undefined` members are omitted. */
export type JsonValue =
  | string
  | number
  | bigint
  | boolean
  | null
  | readonly JsonValue[]
  | { readonly [name: string]: JsonValue | undefined };

const htmlUnsafe = /[<>&\u2028\u2029]/g;

/**
 * Serializes a value as Go's JSON encoder does, which is what clients of PD and etcd expect. `indent` is the number of
 * spaces per level, or 0 for compact output.
 */
export function writeJson(value: JsonValue, indent: number): string {
  return write(value, indent, '');
}

function write(value: JsonValue, indent: number, margin: string): string {
  if (typeof value === 'string') {
    return JSON.stringify(value).replace(
      htmlUnsafe,
      (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
  }
  if (value === null || typeof value !== 'object') {
    return String(value);
  }
  const inner = margin + ' '.repeat(indent);
  if (isList(value)) {
    return enclose(
      '[',
      value.map((item) => write(item, indent, inner)),
      ']',
      indent,
      margin,
      inner,
    );
  }
  const members: string[] = [];
  for (const [name, member] of Object.entries(value)) {
    if (member !== undefined) {
      members.push(`${write(name, 0, '')}:${indent > 0 ? ' ' : ''}${write(member, indent, inner)}`);
    }
  }
  return enclose('{', members, '}', indent, margin, inner);
}

function isList(
  value: readonly JsonValue[] | { readonly [name: string]: JsonValue | undefined },
): value is readonly JsonValue[] {
  return Array.isArray(value);
}

function enclose(
  open: string,
  items: readonly string[],
  close: string,
  indent: number,
  margin: string,
  inner: string,
): string {
  if (items.length === 0 || indent === 0) {
    return open + items.join(',') + close;
  }
  return `${open}\n${inner}${items.join(`,\n${inner}`)}\n${margin}${close}`;
}

/**
 * Parses a body as a JSON object. Returns `undefined` for anything else. Numbers above 2^53 lose precision, so clients
 * must send them as strings.
 */
export function parseJsonObject(body: Uint8Array): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(Buffer.from(body.buffer, body.byteOffset, body.byteLength).toString());
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : undefined;
  } catch {
    return undefined;
  }
}
