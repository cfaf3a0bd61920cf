import { countVersions } from '@tikv-client/percolator';
import type { VersionCounts } from '@tikv-client/percolator';
import type { RegionPeer } from '../region/region-peer.js';
import { overlaps } from '../region/region-range.js';
import type { KeySpan } from '../region/region-range.js';

/** The properties of what would be one SST file: one column family of one region at the time of a flush. */
export interface FlushedFile {
  readonly span: KeySpan;
  readonly entries: number;
  /** Only in the column family `write`. */
  readonly versions: VersionCounts | undefined;
}

/**
 * Tracks the data that a real store would have in SST files. TiKV computes region properties from SST files alone, so
 * they omit data that is still in a memtable. Here only a manual compaction flushes.
 */
export class FlushedFiles {
  readonly #files = new Map<string, readonly FlushedFile[]>();

  flush(family: 'default' | 'write', peers: Iterable<RegionPeer>): void {
    const files = Array.from(peers, ({ region, data }) => ({
      span: region,
      entries: data.countKeys({}, family),
      versions: family === 'write' ? countVersions(data, {}) : undefined,
    }));
    this.#files.set(
      family,
      files.filter(({ entries }) => entries > 0),
    );
  }

  /** The files that overlap `span`. A file counts in full for every region that it overlaps, also after a split. */
  overlapping(family: 'default' | 'write', span: KeySpan): FlushedFile[] {
    return this.#files.get(family)?.filter((file) => overlaps(file.span, span)) ?? [];
  }
}
