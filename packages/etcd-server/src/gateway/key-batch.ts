import { Refusal } from '../store/etcd-errors.js';

/** Thrown for an invalid request. The message is sent to the client. */
export class KeyApiError extends Error {
  override readonly name = 'KeyApiError';
}

/** Without `value` the key is deleted. */
export interface KeyWrite {
  readonly key: Uint8Array;
  readonly value: Uint8Array | undefined;
}

/**
 * Reads `[{"op": "put" | "delete", "key": BASE64, "value": BASE64}, …]`.
 * @param maxWrites A longer batch is rejected before its entries are decoded, because the store would reject it anyway.
 * @throws KeyApiError that names the invalid entry, or Refusal `too-many-ops`
 */
export function batchOf(body: Uint8Array, maxWrites: number): KeyWrite[] {
  let written: unknown;
  try {
    written = JSON.parse(Buffer.from(body).toString());
  } catch (error) {
    throw new KeyApiError(`the batch is not JSON: ${error instanceof Error ? error.message : String(error)}`);
  }
  if (!Array.isArray(written)) throw new KeyApiError('the batch must be an array of {"op", "key", "value"} objects');
  if (written.length > maxWrites) throw new Refusal('too-many-ops');
  return written.map((entry: unknown, at) => writeOf(entry, `entry ${at}`));
}

function writeOf(entry: unknown, where: string): KeyWrite {
  if (typeof entry !== 'object' || entry === null) throw new KeyApiError(`${where} is not an object`);
  const { op, key, value, ...others } = entry as Readonly<Record<string, unknown>>;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new KeyApiError(`${where}: unknown field ${unknown}; the fields are op, key and value`);
  if (op === 'put') return { key: bytesOf(key, `${where}: key`), value: bytesOf(value, `${where}: value`) };
  if (op !== 'delete') throw new KeyApiError(`${where}: op must be "put" or "delete"`);
  if (value !== undefined) throw new KeyApiError(`${where}: a delete must not have a value`);
  return { key: bytesOf(key, `${where}: key`), value: undefined };
}

function bytesOf(text: unknown, where: string): Uint8Array {
  if (typeof text !== 'string' || !/^[\w+/-]*={0,2}$/.test(text)) throw new KeyApiError(`${where} must be base64`);
  return new Uint8Array(Buffer.from(text, 'base64'));
}
