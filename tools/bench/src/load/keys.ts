/** A raw key of 14 bytes. The load generators in other languages build the same keys. */
export function rawKey(index: number): Buffer {
  return Buffer.from(`bench/${digits(index)}`);
}

/** Consecutive indexes are scattered over the key space, so that the keys of one transaction span all regions. */
export function txnKey(index: number): Buffer {
  const key = Buffer.from(`??nch/${digits(index)}`);
  key.writeUInt16BE(Math.imul(index, 0x9e3779b1) >>> 16);
  return key;
}

function digits(index: number): string {
  return String(index).padStart(8, '0');
}

/** A key of the change feed benchmark: 14 bytes. */
export function feedKey(index: number): Buffer {
  return Buffer.from(`watch/${digits(index)}`);
}
