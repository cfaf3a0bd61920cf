import { types } from 'node:util';
import { copyBytes } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';

/** A key or value. A string is encoded as UTF-8. */
export type Bytes = Uint8Array | string;

/** A copy of the bytes of an argument; `field` names it in the error. */
export function toBytes(value: unknown, field: string): Uint8Array {
  if (typeof value === 'string') return new TextEncoder().encode(value);
  if (types.isUint8Array(value)) return copyBytes(value);
  throw InvalidArgumentError.of(field, 'a Uint8Array or a string', value);
}
