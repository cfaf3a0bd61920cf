import { ReadConflictError } from '@tikv-client/errors';
import type { CallLimits } from '@tikv-client/runtime';
import { followSignals } from '@tikv-client/runtime';
import { textOf } from '../arguments/bytes.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import { boundsContain } from '../arguments/key-bounds.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { ScanPage } from '../snapshot/scan-page.js';
import { fetchPage, firstCursor } from '../snapshot/scan-page.js';
import type { SnapshotReader } from '../snapshot/snapshot-reader.js';
import type { RangeRead, Reads } from '../state/read-set.js';
import { fingerprint } from '../state/read-set.js';
import { ValidatingReader } from './validating-reader.js';

/** The number of checks in flight. Each holds one response in memory. */
const maxChecks = 32;

/** Resolves to a key whose state differs from what was read, as Latin-1 text. */
type Check = (limits: CallLimits) => Promise<string | undefined>;

/**
 * Repeats a prewritten transaction's reads at its commit timestamp, and throws `ReadConflictError` unless they give the
 * same results. These are ordinary snapshot reads, so no writer of any client can commit below them afterwards.
 */
export async function validateReads(
  components: ReadComponents,
  { points, ranges }: Reads,
  { startTs, commitTs }: { readonly startTs: bigint; readonly commitTs: bigint },
  limits: CallLimits,
): Promise<void> {
  const { redactKeys: redact, maxKeyBytes } = components.settings;
  const conflict = (key: Uint8Array, reason: ReadConflictError['reason']): Error => {
    const range = ranges.find(({ bounds }) => boundsContain(bounds, key))?.scan.range;
    return new ReadConflictError({ startTs, key, range: range && withOpenEnd(range, maxKeyBytes), reason }, { redact });
  };
  let scanned: ReadonlySet<string> | undefined;
  const wasScanned = (key: Uint8Array): boolean =>
    (scanned ??= new Set(ranges.flatMap(({ entries }) => entries.map(([name]) => name)))).has(textOf(key));
  const reader = new ValidatingReader(components, startTs, commitTs, (key) => conflict(key, 'locked'), wasScanned);
  const checks = ranges.map(
    (range): Check =>
      (within) =>
        changeInRange(components, reader, range, within),
  );
  if (points.size > 0) checks.push((within) => changedPoint(components, reader, points, within));
  const work = async (within: CallLimits): Promise<void> => {
    for (let check = checks.pop(); check !== undefined; check = checks.pop()) {
      const key = await check(within);
      if (key !== undefined) throw conflict(Buffer.from(key, 'latin1'), 'changed');
    }
  };
  if (checks.length === 1) return work(limits);
  const failed = new AbortController();
  const { signal, release } = followSignals(limits.signal, failed.signal);
  try {
    await Promise.all(Array.from({ length: Math.min(checks.length, maxChecks) }, () => work({ ...limits, signal })));
  } catch (error) {
    failed.abort(error);
    throw error;
  } finally {
    release();
  }
}

async function changedPoint(
  { settings }: ReadComponents,
  reader: SnapshotReader,
  points: Reads['points'],
  limits: CallLimits,
): Promise<string | undefined> {
  const all = [...points.keys()];
  for (let from = 0; from < all.length; from += settings.batchGetKeys) {
    const keys = all.slice(from, from + settings.batchGetKeys);
    const values = await reader.batchGet(
      keys.map((key) => Buffer.from(key, 'latin1')),
      limits,
    );
    const changed = keys.find((key, at) => {
      const value = values[at];
      const isAbsent = value === undefined || (value.length === 0 && !settings.allowEmptyValues);
      return points.get(key) !== (isAbsent ? undefined : fingerprint(value));
    });
    if (changed !== undefined) return changed;
  }
  return undefined;
}

async function changeInRange(
  components: ReadComponents,
  reader: SnapshotReader,
  { scan, bounds, entries }: RangeRead,
  limits: CallLimits,
): Promise<string | undefined> {
  const plan = { range: withOpenEnd(bounds, components.settings.maxKeyBytes), reverse: false, keyOnly: scan.keyOnly };
  let at = 0;
  for (let cursor = firstCursor(plan); cursor !== undefined;) {
    // Asking for one more pair shows in the same request that nothing follows the expected ones.
    const page: ScanPage = await fetchPage(components, reader, plan, cursor, entries.length - at + 1, limits);
    for (const pair of page.pairs) {
      const found = textOf(pair.key);
      const [key, value] = entries[at++] ?? [];
      if (key !== undefined && key < found) return key;
      if (key !== found || value !== fingerprint(pair.value)) return found;
    }
    cursor = page.next;
  }
  return entries[at]?.[0];
}

/** Restores the open end that a reverse scan has replaced with a key above every valid key. */
function withOpenEnd({ start, end }: KeyBounds, maxKeyBytes: number): KeyBounds {
  return { start, end: end.length > maxKeyBytes && end.every((byte) => byte === 0xff) ? new Uint8Array(0) : end };
}
