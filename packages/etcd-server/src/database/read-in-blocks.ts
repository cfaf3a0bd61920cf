import type { ReadAt } from './bbolt-file.js';

const blockBytes = 1024 * 1024;
/** Neighbours in the order of keys may have been written in a few places at a time. */
const mostBlocks = 16;

/**
 * Reads a file as `read` does, but a whole block of it at a time: a database has a million pages, and those that follow each other mostly lie
 * together. What comes out are views of blocks.
 */
export function readInBlocks(read: ReadAt): ReadAt {
  /** Whichever was used last is the last. */
  const blocks = new Map<number, Buffer>();
  return async (position, length) => {
    const start = position - (position % blockBytes);
    const end = position - start + length;
    if (end > blockBytes) return read(position, length);
    const block = blocks.get(start) ?? (await read(start, blockBytes));
    blocks.delete(start);
    blocks.set(start, block);
    const [oldest] = blocks.keys();
    if (blocks.size > mostBlocks && oldest !== undefined) blocks.delete(oldest);
    return block.subarray(end - length, end);
  };
}
