import type { HeaderBlock } from './header-block.js';

const slots = 16;
const maxBlockBytes = 192;

interface Kept {
  readonly bytes: Buffer;
  readonly version: number;
  readonly block: HeaderBlock;
}

/**
 * A cache of a connection's recent header blocks, keyed by their encoded bytes. Once the dynamic table has their
 * fields, calls of one method have identical blocks. Comparing twenty bytes is several times cheaper than decoding
 * them.
 */
export class BlockMemo {
  readonly #kept: (Kept | undefined)[] = Array.from({ length: slots }, () => undefined);

  /** Returns the cached block for these bytes, unless the dynamic table has changed since. */
  find(bytes: Buffer, start: number, end: number, version: number): HeaderBlock | undefined {
    const length = end - start;
    if (length === 0 || length > maxBlockBytes) return undefined;
    const kept = this.#kept[slotOf(bytes, start, end)];
    if (kept === undefined || kept.version !== version || kept.bytes.length !== length) return undefined;
    for (let i = 0; i < length; i++) {
      if (kept.bytes[i] !== bytes[start + i]) return undefined;
    }
    return kept.block;
  }

  keep(bytes: Buffer, start: number, end: number, version: number, block: HeaderBlock): void {
    if (start === end || end - start > maxBlockBytes) return;
    this.#kept[slotOf(bytes, start, end)] = { bytes: Buffer.from(bytes.subarray(start, end)), version, block };
  }
}

function slotOf(bytes: Buffer, start: number, end: number): number {
  const middle = bytes[(start + end) >>> 1] as number;
  return (end - start + (bytes[start] as number) + (bytes[end - 1] as number) * 3 + middle * 5) & (slots - 1);
}
