import { readRecordFields } from '@tikv-client/etcd-server/internal/state';
import type { AuthTable, Footprint, KeyString, LeaseCheck, LiveKey } from '@tikv-client/etcd-server/internal/state';
import type { Layout } from '../format/layout.js';
import { decodeAttachment } from '../format/lease-row.js';
import { rowCost } from '../read/budget.js';
import { KeyView } from '../read/key-view.js';
import type { Span } from '../read/key-view.js';
import { scanRows } from '../read/scan-rows.js';
import type { RowReader } from '../read/tikv-access.js';
import { unwritableKeys } from '../read/unwritable-keys.js';

export function liveKey(record: Uint8Array): LiveKey {
  return { record, bytes: record.length, lease: readRecordFields(record).lease };
}

/**
 * Accounts for the memory of the rows loaded for one footprint (the keys and leases that a command can touch), given by
 * its index. It throws to end the load.
 */
export type Charge = (cost: number, footprint: number, source: 'key' | 'range' | 'lease') => void;

/** The number of requests to TiKV that one load has in flight. */
const concurrency = 16;
const keysPerGet = 256;

/** Reads the live keys of these footprints. */
export async function loadKeys(
  reader: RowReader,
  layout: Layout,
  footprints: readonly Footprint[],
  charge: Charge,
): Promise<Map<KeyString, LiveKey>> {
  const view = new KeyView(reader, layout);
  const loaded = new Map<KeyString, LiveKey>();
  // Each key or range is read once, but charged for every use, because each use can put it into a response.
  const keyUses = new Uses<KeyString>();
  const spanUses = new Uses<Span>();
  const leaseUses = new Uses<bigint>();
  for (const [index, { keys, spans, leasesWithKeys }] of footprints.entries()) {
    for (const key of keys) keyUses.add(key, key, index);
    for (const span of spans) spanUses.add(JSON.stringify([span.start, span.end]), span, index);
    for (const lease of new Set(leasesWithKeys)) leaseUses.add(lease, lease, index);
  }

  const readKeys = async (uses: readonly Use<KeyString>[]): Promise<void> => {
    for (const [at, record] of (await view.getMany(uses.map(({ item }) => item))).entries()) {
      if (record === undefined) continue;
      for (const user of uses[at]!.users) charge(rowCost(record.length), user, 'key');
      loaded.set(uses[at]!.item, liveKey(record));
    }
  };
  const readSpan = async ({ item, users }: Use<Span>): Promise<void> => {
    for await (const rows of view.scan(item, {})) {
      const cost = rows.reduce((sum, { value }) => sum + rowCost(value.length), 0);
      for (const user of users) charge(cost, user, 'range');
      for (const { name, value } of rows) loaded.set(name, liveKey(value));
    }
  };
  const readLease = async ({ item: lease, users }: Use<bigint>): Promise<void> => {
    for await (const rows of scanRows(reader, layout.attachmentsOf(lease), { firstPageRows: 1024 })) {
      for (const { name, value } of rows) {
        charge(rowCost(name.length), users[0]!, 'lease');
        if (!loaded.has(name)) loaded.set(name, { record: undefined, bytes: decodeAttachment(value), lease });
      }
    }
  };
  const reads = [
    ...spanUses.all().map((use) => () => readSpan(use)),
    ...leaseUses.all().map((use) => () => readLease(use)),
  ];
  const keys = keyUses.all();
  for (let start = 0; start < keys.length; start += keysPerGet) {
    reads.push(() => readKeys(keys.slice(start, start + keysPerGet)));
  }
  await runAll(reads);
  return loaded;
}

/**
 * Adds to `loaded`, for each check, a key of the lease that the caller may not write, if there is one. It skips keys
 * whose records are loaded already, because an earlier command of the batch may detach those keys from the lease.
 */
export function loadUnwritableKeys(
  reader: RowReader,
  layout: Layout,
  { auth, checks }: { readonly auth: AuthTable; readonly checks: readonly LeaseCheck[] },
  loaded: Map<KeyString, LiveKey>,
): Promise<void> {
  const read = async ({ lease, caller }: LeaseCheck): Promise<void> => {
    for await (const { name, value } of unwritableKeys(reader, layout.attachmentsOf(lease), { auth, caller })) {
      if (loaded.get(name)?.record !== undefined) continue;
      loaded.set(name, { record: undefined, bytes: decodeAttachment(value), lease });
      return;
    }
  };
  return runAll(checks.map((check) => () => read(check)));
}

/** A key, range or lease to read. `users` has the index of each footprint that names it, once per mention. */
interface Use<Item> {
  readonly item: Item;
  readonly users: number[];
}

class Uses<Item> {
  readonly #byName = new Map<string | bigint, Use<Item>>();

  add(name: string | bigint, item: Item, user: number): void {
    const use = this.#byName.get(name);
    if (use === undefined) this.#byName.set(name, { item, users: [user] });
    else use.users.push(user);
  }

  all(): Use<Item>[] {
    return [...this.#byName.values()];
  }
}

/** Runs tasks with bounded concurrency. After a failure it starts no more. */
async function runAll(waiting: (() => Promise<void>)[]): Promise<void> {
  const work = async (): Promise<void> => {
    try {
      for (let task = waiting.pop(); task !== undefined; task = waiting.pop()) await task();
    } catch (error) {
      waiting.length = 0;
      throw error;
    }
  };
  await Promise.all(Array.from({ length: Math.min(concurrency, waiting.length) }, work));
}
