import type { ReadAt } from './bbolt-file.js';

const blockBytes = 1024 * 1024;
/** Several blocks are cached, because pages with adjacent keys can be spread over a few areas of the file. */
const maxBlocks = 16;

/**
 * Wraps `read` with a block cache. A database can have a million pages, and consecutive ones are mostly adjacent on
 * disk. The results are views of the cached blocks.
 */
export function readInBlocks(read: ReadAt): ReadAt {
  /** In LRU order, with the most recently used block last. */
  const blocks = new Map<number, Buffer>();
  return async (position, length) => {
    const start = position - (position % blockBytes);
    const end = position - start + length;
    if (end > blockBytes) return read(position, length);
    const block = blocks.get(start) ?? (await read(start, blockBytes));
    blocks.delete(start);
    blocks.set(start, block);
    const [oldest] = blocks.keys();
    if (blocks.size > maxBlocks && oldest !== undefined) blocks.delete(oldest);
    return block.subarray(end - length, end);
  };
}
