import { copyBytes, nextKey } from '@tikv-client/codec';
import { etcdserverpb } from '@tikv-client/etcd-proto';
import { EtcdError } from '../call/etcd-error.js';
import { revisionOf } from './results.js';

type Request = etcdserverpb.RangeRequest;
type Page = etcdserverpb.RangeResponse;
export type ReadPage = (request: Request) => Promise<Page>;
/** Yields the beginning of an ascending range in order: all of it, part of it, or nothing. */
export type StreamPages = (request: Request) => AsyncIterable<Page>;

/** The number of keys in a scan's first page. Later pages grow to about `pageBytes`. */
const firstPage = 100;
const pageBytes = 2 ** 20;
const maxPageKeys = 10_000;
/**
 * The number of pages that a descending scan reads before it lists the remaining keys (see `scanPages`). A scan that
 * ends earlier avoids the listing.
 */
const pagesBeforeListing = 4;
/** A range with fewer keys than this takes too few pages to gain from a stream. */
const minKeysToStream = 1_000n;

/**
 * The pages of a scan, all at the revision of the first, so that concurrent writes neither add nor hide a key.
 *
 * etcd reads and sorts the whole range for each descending page, whatever its limit. A long descending scan therefore lists the keys
 * once in ascending order, keeps one of them per page as a boundary, and requests the short ranges between the boundaries.
 *
 * etcd also counts the rest of the range for each page. A long ascending scan therefore reads only its first page,
 * which fixes the revision, and continues with `stream` (etcd's `RangeStream` RPC). Paging resumes wherever the stream
 * ends, so an old server or a broken connection needs no other handling.
 */
export async function* scanPages(
  first: Request,
  descending: boolean,
  read: ReadPage,
  stream?: StreamPages,
): AsyncGenerator<Page, void, undefined> {
  const request = { ...first };
  let boundaries: Uint8Array[] = [];
  let limit = firstPage;
  let clusterId = 0n;
  for (let pages = 1; ; pages += 1) {
    const page = await read({ ...request, key: boundaries.at(-1) ?? request.key, limit: BigInt(limit) });
    if (request.revision === 0n) request.revision = revisionOf(page);
    clusterId = sameCluster(clusterId, page);
    yield page;
    const last = page.kvs.at(-1);
    const bytes = page.kvs.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
    if (last !== undefined)
      limit = Math.max(
        1,
        Math.min(maxPageKeys, limit * 2, Math.floor((pageBytes * page.kvs.length) / Math.max(1, bytes))),
      );
    if (!page.more || last === undefined) {
      const boundary = boundaries.pop();
      if (boundary === undefined) return;
      request.rangeEnd = boundary;
    } else if (descending) {
      request.rangeEnd = copyBytes(last.key);
      if (pages === pagesBeforeListing) boundaries = await listBoundaries(request, limit, read);
    } else {
      request.key = nextKey(last.key);
      if (pages > 1 || stream === undefined || page.count < minKeysToStream) continue;
      for await (const part of stream({ ...request })) {
        const streamed = part.kvs.at(-1);
        if (streamed !== undefined) request.key = nextKey(streamed.key);
        yield part;
      }
    }
  }
}

/**
 * Throws if a page comes from a different cluster, which has different data at the same revision. An ID of 0 is
 * unknown.
 */
function sameCluster(expected: bigint, { header }: Page): bigint {
  const found = header?.clusterId ?? 0n;
  if (expected === 0n || found === 0n || found === expected) return expected === 0n ? found : expected;
  const message = `the scan began in cluster ${expected.toString(16)}, but the endpoints now lead to cluster ${found.toString(16)}`;
  throw new EtcdError({ kind: 'clusterChanged', message });
}

/** Every `step`th key of the range, in ascending order. */
async function listBoundaries(range: Request, step: number, read: ReadPage): Promise<Uint8Array[]> {
  const sortOrder = etcdserverpb.RangeRequest_SortOrder.NONE;
  const boundaries: Uint8Array[] = [];
  let seen = 0;
  for await (const { kvs } of scanPages({ ...range, sortOrder, keysOnly: true }, false, read)) {
    for (const { key } of kvs) {
      if (seen > 0 && seen % step === 0) boundaries.push(copyBytes(key));
      seen += 1;
    }
  }
  return boundaries;
}
