import { types } from 'node:util';
import { copyBytes, isWellFormed } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';

/** A key or value. A string is encoded as UTF-8, and is rejected if it has a lone surrogate. */
export type Bytes = Uint8Array | string;

/** Returns a copy of an argument's bytes. `field` names the argument in the error. */
export function toBytes(value: unknown, field: string): Uint8Array {
  if (typeof value === 'string') {
    if (!isWellFormed(value)) throw new InvalidArgumentError(field, 'well-formed Unicode', 'a lone surrogate');
    return new TextEncoder().encode(value);
  }
  if (types.isUint8Array(value)) return copyBytes(value);
  throw InvalidArgumentError.of(field, 'a Uint8Array or a string', value);
}
