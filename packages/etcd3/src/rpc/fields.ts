import { GRPCInvalidArgumentError } from '../errors.js';

// Conversions of single fields. As in protobuf, an absent field of a request has its type's zero value.

const noBytes = new Uint8Array(0);

/** Converts a key or value that a user has passed to a builder. */
export function toBuffer(value: string | Buffer | number): Buffer {
  if (Buffer.isBuffer(value)) return value;
  return Buffer.from(typeof value === 'number' ? String(value) : value);
}

/** Copies bytes into a Buffer that shares no memory with Node's pool or with other results. */
export function ownBuffer(bytes: Uint8Array): Buffer {
  const buffer = Buffer.alloc(bytes.length);
  buffer.set(bytes);
  return buffer;
}

/** Converts a bytes field. A string in a raw request is Base64, as in `etcd3`. */
export function bytes(value: unknown, field: string): Uint8Array {
  if (value === undefined || value === null) return noBytes;
  if (ArrayBuffer.isView(value)) return value as Uint8Array;
  if (typeof value === 'string') return Buffer.from(value, 'base64');
  throw invalid(field, 'a Buffer');
}

/** Converts a 64-bit field. A fraction is truncated, as in `etcd3`. */
export function int64(value: unknown, field: string): bigint {
  if (value === undefined || value === null) return 0n;
  if (typeof value === 'bigint') return value;
  if (typeof value === 'number' && Number.isFinite(value)) return BigInt(Math.trunc(value));
  if (typeof value === 'string' && /^-?\d+$/.test(value)) return BigInt(value);
  throw invalid(field, 'an integer, as a number or a decimal string');
}

/** Converts an enum field, which is a name or a number. */
export function enumValue<Value extends number>(
  values: Readonly<Record<string, Value>>,
  value: unknown,
  field: string,
): Value {
  const given = (value ?? 0) as string | number;
  if (Object.hasOwn(values, given)) return (typeof given === 'number' ? given : values[given]) as Value;
  const names = Object.keys(values).filter((name) => typeof values[name] === 'number');
  throw invalid(field, `one of ${names.join(', ')}`);
}

/** Checks a string field that must be present. */
export function text(value: unknown, field: string): string {
  if (typeof value === 'string') return value;
  throw invalid(field, 'a string');
}

/** The error omits the value, which may be a password. */
function invalid(field: string, expected: string): Error {
  return new GRPCInvalidArgumentError(`${field} must be ${expected}`);
}
