import {
  checksumAt,
  elementBytes,
  fnv1a,
  isBucket,
  magic,
  metaBytes,
  pageHeadBytes,
  pageKinds,
  version,
} from './bbolt-format.js';

/** Thrown for an invalid database file. */
export class BboltError extends Error {
  override readonly name = 'BboltError';
}

/** Reads `length` bytes at a position. Returns fewer only at the end of the file. */
export type ReadAt = (position: number, length: number) => Promise<Buffer>;

export interface BboltPair {
  readonly key: Buffer;
  readonly value: Buffer;
}

export interface BboltBucket {
  readonly name: string;
  /** Iterates like `BboltFile.pairs`. */
  readonly pairs: () => AsyncGenerator<readonly BboltPair[]>;
}

interface Meta {
  readonly pageBytes: number;
  /** The root page of the bucket tree. */
  readonly root: number;
  /** The number of pages. Every page ID is lower. */
  readonly pages: number;
  readonly transaction: bigint;
}

/** The page sizes to try if the first meta page is corrupt. */
const likelyPageBytes = [4_096, 8_192, 16_384, 32_768, 65_536];

/** Returns whether a file starts with a bbolt meta page. */
export function isBbolt(head: Uint8Array): boolean {
  const bytes = Buffer.from(head);
  return bytes.length >= pageHeadBytes + 4 && bytes.readUInt32LE(pageHeadBytes) === magic;
}

/**
 * Reads a bbolt file, etcd's storage format, as of its last committed transaction. It takes no lock, so the writing
 * process must have exited. Every method throws `BboltError` for invalid contents.
 */
export class BboltFile {
  readonly #read: ReadAt;
  readonly #meta: Meta;

  private constructor(read: ReadAt, meta: Meta) {
    this.#read = read;
    this.#meta = meta;
  }

  static async open(read: ReadAt): Promise<BboltFile> {
    // Transactions alternate between the two meta pages, and one of them may be torn.
    const first = metaOf(await read(0, pageHeadBytes + metaBytes));
    const metas = first === undefined ? [] : [first];
    for (const pageBytes of first === undefined ? likelyPageBytes : [first.pageBytes]) {
      const second = metaOf(await read(pageBytes, pageHeadBytes + metaBytes));
      if (second !== undefined) metas.push(second);
    }
    const newest = metas.toSorted((one, other) => Number(other.transaction - one.transaction))[0];
    if (newest === undefined) throw new BboltError('both meta pages of the database are corrupt');
    return new BboltFile(read, newest);
  }

  /** The size of all pages, in bytes. */
  get size(): number {
    return this.#meta.pages * this.#meta.pageBytes;
  }

  /** Iterates over the buckets in name order. */
  async *buckets(): AsyncGenerator<BboltBucket> {
    for await (const leaf of this.#leaves(this.#meta.root)) {
      for (const { key, value, flags } of elementsOf(leaf)) {
        if ((flags & isBucket) !== 0) yield { name: key.toString(), pairs: () => this.#pairsIn(value) };
      }
    }
  }

  /** Iterates over a bucket's pairs in key order, one page at a time. A missing bucket is empty. */
  async *pairs(bucket: string): AsyncGenerator<readonly BboltPair[]> {
    for await (const { name, pairs } of this.buckets()) if (name === bucket) return yield* pairs();
  }

  async *#pairsIn(bucket: Buffer): AsyncGenerator<readonly BboltPair[]> {
    if (bucket.length < pageHeadBytes) throw new BboltError('a bucket header in the database is corrupt');
    const root = Number(bucket.readBigUInt64LE(0));
    // An inline bucket stores its only page after its header.
    if (root === 0) yield elementsOf(bucket.subarray(pageHeadBytes));
    else for await (const page of this.#leaves(root)) yield elementsOf(page);
  }

  /** The leaves of a tree from left to right. */
  async *#leaves(root: number): AsyncGenerator<Buffer> {
    const ahead = [root];
    for (let seen = 0, id = ahead.pop(); id !== undefined; id = ahead.pop(), seen += 1) {
      if (seen > this.#meta.pages) throw new BboltError('the pages of the database form a cycle');
      const page = await this.#page(id);
      const kind = page.readUInt16LE(8);
      if (kind === pageKinds.leaf) yield page;
      else if (kind === pageKinds.branch) ahead.push(...childrenOf(page).toReversed());
      else throw new BboltError(`page ${id} of the database is neither a branch nor a leaf`);
    }
  }

  async #page(id: number): Promise<Buffer> {
    const { pageBytes, pages } = this.#meta;
    if (id >= pages) throw new BboltError(`page ${id} is out of range: the database has ${pages} pages`);
    const first = await this.#read(id * pageBytes, pageBytes);
    const overflow = first.length < pageHeadBytes ? 0 : first.readUInt32LE(12);
    if (id + overflow >= pages) throw new BboltError(`page ${id} extends beyond the end of the database`);
    const page = overflow === 0 ? first : await this.#read(id * pageBytes, pageBytes * (1 + overflow));
    if (page.length < pageBytes * (1 + overflow)) throw new BboltError(`the database is truncated before page ${id}`);
    if (Number(page.readBigUInt64LE(0)) !== id) throw new BboltError(`page ${id} of the database is corrupt`);
    return page;
  }
}

/** Returns `undefined` for a torn or invalid meta page. */
function metaOf(bytes: Buffer): Meta | undefined {
  const meta = bytes.subarray(pageHeadBytes);
  if (meta.length < metaBytes || meta.readUInt32LE(0) !== magic) return undefined;
  if (meta.readBigUInt64LE(checksumAt) !== fnv1a(meta.subarray(0, checksumAt))) return undefined;
  const written = meta.readUInt32LE(4);
  if (written !== version)
    throw new BboltError(`the database has format version ${written}, but only version ${version} is supported`);
  return {
    pageBytes: meta.readUInt32LE(8),
    root: Number(meta.readBigUInt64LE(16)),
    pages: Number(meta.readBigUInt64LE(40)),
    transaction: meta.readBigUInt64LE(48),
  };
}

/** Returns the elements of a leaf page, as views. */
function elementsOf(page: Buffer): (BboltPair & { readonly flags: number })[] {
  return Array.from({ length: countOf(page) }, (_, index) => {
    const at = pageHeadBytes + index * elementBytes;
    const keyAt = at + page.readUInt32LE(at + 4);
    const valueAt = keyAt + page.readUInt32LE(at + 8);
    const end = valueAt + page.readUInt32LE(at + 12);
    if (end > page.length) throw new BboltError('a key-value pair in the database extends beyond its page');
    return {
      flags: page.readUInt32LE(at),
      key: page.subarray(keyAt, valueAt),
      value: page.subarray(valueAt, end),
    };
  });
}

function childrenOf(page: Buffer): number[] {
  return Array.from({ length: countOf(page) }, (_, index) =>
    Number(page.readBigUInt64LE(pageHeadBytes + index * elementBytes + 8)),
  );
}

function countOf(page: Buffer): number {
  const count = page.length < pageHeadBytes ? 0 : page.readUInt16LE(10);
  if (pageHeadBytes + count * elementBytes > page.length) throw new BboltError('a page of the database is corrupt');
  return count;
}
