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

export const pageBytes = 4_096;
/** The target size of a node with several elements. A node above `pageBytes` spans consecutive overflow pages. */
const fullBytes = 8 * pageBytes;
const firstPages = 3;
const noBytes = new Uint8Array();

interface Element {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

interface Child {
  readonly key: Uint8Array;
  readonly page: number;
}

interface OpenBucket {
  readonly leaves: Child[];
  elements: Element[];
  bytes: number;
}

/** The values that the meta pages record. They are known only once all other pages are laid out. */
export interface DatabaseEnd {
  readonly root: number;
  /** The number of pages in the file. */
  readonly pages: number;
}

/**
 * Writes a bbolt database sequentially, without revisiting a page. The meta pages come first but point to the last
 * page, so streaming needs a counting pass beforehand. The writer keeps one key in memory per 32 KiB of output.
 */
export class BboltWriter {
  readonly #buckets = new Map<string, OpenBucket>();
  readonly #counts: boolean;
  #next = firstPages;

  /** With `counts`, the writer produces no pages and only computes the `DatabaseEnd`. */
  constructor({ counts = false }: { readonly counts?: boolean } = {}) {
    this.#counts = counts;
  }

  /** Returns the meta and freelist pages, which precede the output of `add` and `end`. */
  static begin({ root, pages }: DatabaseEnd): Uint8Array {
    const first = Buffer.alloc(firstPages * pageBytes);
    for (const page of [0, 1]) {
      const at = page * pageBytes;
      first.set(headOf(page, pageKinds.meta, 0, 0), at);
      const meta = first.subarray(at + pageHeadBytes, at + pageHeadBytes + metaBytes);
      meta.writeUInt32LE(magic, 0);
      meta.writeUInt32LE(version, 4);
      meta.writeUInt32LE(pageBytes, 8);
      meta.writeBigUInt64LE(BigInt(root), 16);
      meta.writeBigUInt64LE(2n, 32);
      meta.writeBigUInt64LE(BigInt(pages), 40);
      meta.writeBigUInt64LE(BigInt(page), 48);
      meta.writeBigUInt64LE(fnv1a(meta.subarray(0, checksumAt)), checksumAt);
    }
    first.set(headOf(2, pageKinds.freeList, 0, 0), 2 * pageBytes);
    return first;
  }

  /** Adds a pair. Keys must ascend within a bucket. Returns the previous leaf if it is full. */
  add(name: string, key: Uint8Array, value: Uint8Array): Uint8Array | undefined {
    const bucket = this.#open(name);
    const bytes = elementBytes + key.length + value.length;
    const full = bucket.elements.length > 0 && bucket.bytes + bytes > fullBytes ? this.#leaf(bucket) : undefined;
    bucket.elements.push({ key, value });
    bucket.bytes += bytes;
    return full;
  }

  /**
   * Returns the remaining pages and the values for the meta pages. The buckets in `names` are created even if empty.
   */
  end(names: readonly string[]): { readonly rest: readonly Uint8Array[]; readonly end: DatabaseEnd } {
    const rest: Uint8Array[] = [];
    const buckets: Element[] = [];
    for (const name of names) this.#open(name);
    for (const [name, bucket] of [...this.#buckets].toSorted(([a], [b]) =>
      Buffer.compare(Buffer.from(a), Buffer.from(b)),
    )) {
      if (bucket.elements.length > 0 || bucket.leaves.length === 0) rest.push(this.#leaf(bucket));
      let level: readonly Child[] = bucket.leaves;
      while (level.length > 1) level = this.#branches(level, rest);
      const value = Buffer.alloc(16);
      value.writeBigUInt64LE(BigInt(level[0]!.page));
      buckets.push({ key: Buffer.from(name), value });
    }
    const root = this.#next;
    rest.push(this.#page(pageKinds.leaf, buckets, isBucket));
    return { rest, end: { root, pages: this.#next } };
  }

  #open(name: string): OpenBucket {
    const known = this.#buckets.get(name);
    if (known !== undefined) return known;
    const bucket: OpenBucket = { leaves: [], elements: [], bytes: pageHeadBytes };
    this.#buckets.set(name, bucket);
    return bucket;
  }

  #leaf(bucket: OpenBucket): Uint8Array {
    // Copy the key, so that it does not retain the buffer that it was read into.
    bucket.leaves.push({ key: Uint8Array.from(bucket.elements[0]?.key ?? noBytes), page: this.#next });
    const page = this.#page(pageKinds.leaf, bucket.elements, 0);
    bucket.elements = [];
    bucket.bytes = pageHeadBytes;
    return page;
  }

  #branches(children: readonly Child[], into: Uint8Array[]): readonly Child[] {
    const parents: Child[] = [];
    for (let start = 0, end = 0; start < children.length; start = end) {
      let bytes = pageHeadBytes;
      // bbolt needs at least two children per branch, so never leave a single child for the last one.
      while (end < children.length && (end < start + 2 || bytes <= fullBytes || end === children.length - 1)) {
        bytes += elementBytes + children[end]!.key.length;
        end += 1;
      }
      const own = children.slice(start, end);
      parents.push({ key: own[0]!.key, page: this.#next });
      into.push(
        this.#page(
          pageKinds.branch,
          own.map(({ key, page }) => ({ key, value: noBytes, page })),
          0,
        ),
      );
    }
    return parents;
  }

  #page(kind: number, elements: readonly (Element & { readonly page?: number })[], flags: number): Uint8Array {
    let bytes = pageHeadBytes;
    for (const { key, value } of elements) bytes += elementBytes + key.length + value.length;
    const pages = Math.ceil(bytes / pageBytes);
    if (this.#counts) {
      this.#next += pages;
      return noBytes;
    }
    const page = Buffer.alloc(pages * pageBytes);
    page.set(headOf(this.#next, kind, elements.length, pages - 1));
    let content = pageHeadBytes + elements.length * elementBytes;
    for (const [index, { key, value, page: child }] of elements.entries()) {
      const at = pageHeadBytes + index * elementBytes;
      if (child === undefined) {
        page.writeUInt32LE(flags, at);
        page.writeUInt32LE(content - at, at + 4);
        page.writeUInt32LE(key.length, at + 8);
        page.writeUInt32LE(value.length, at + 12);
      } else {
        page.writeUInt32LE(content - at, at);
        page.writeUInt32LE(key.length, at + 4);
        page.writeBigUInt64LE(BigInt(child), at + 8);
      }
      page.set(key, content);
      page.set(value, content + key.length);
      content += key.length + value.length;
    }
    this.#next += pages;
    return page;
  }
}

function headOf(page: number, kind: number, count: number, overflow: number): Uint8Array {
  const head = Buffer.alloc(pageHeadBytes);
  head.writeBigUInt64LE(BigInt(page), 0);
  head.writeUInt16LE(kind, 8);
  head.writeUInt16LE(count, 10);
  head.writeUInt32LE(overflow, 12);
  return head;
}
