import {
  encodeLease,
  KeyIndex,
  KeyValueStore,
  leaseKey,
  LeaseTable,
  PermissionCheck,
  readRecordFields,
  RecordStore,
} from '@tikv-client/etcd-server/internal';
import type {
  AppliedState,
  ExternalRanges,
  KeyString,
  LeaseTtl,
  TurnBudget,
  WriteSink,
} from '@tikv-client/etcd-server/internal';
import type { Head } from '../format/head.js';
import type { LiveKey } from './load-keys.js';
import type { SmallTables } from './small-tables.js';

/** What has been loaded for some commands. */
export interface LoadedRows {
  readonly head: Head;
  readonly keys: ReadonlyMap<KeyString, LiveKey>;
  readonly leases: Iterable<LeaseTtl>;
  readonly tables: SmallTables;
  readonly readElsewhere: ExternalRanges;
}

/**
 * A sink that drops writes. The sequencer derives its TiKV writes from the apply events and the final state instead.
 */
const discard: WriteSink = { put: () => undefined, delete: () => undefined };

function notLoaded(): never {
  throw new Error('a command read a record outside its footprint');
}

/**
 * Builds `etcd-server`'s state from the rows that some commands can touch. Applying those commands to it has the same
 * result as on a state that holds everything.
 */
export async function partialState(
  { head, keys: loaded, leases: named, tables, readElsewhere }: LoadedRows,
  budget: TurnBudget,
): Promise<AppliedState> {
  const leases = new LeaseTable(discard);
  for (const lease of named) leases.restore(leaseKey(lease.id), encodeLease(lease));
  const records = new RecordStore({ getMany: notLoaded, iterate: notLoaded }, discard);
  const keys = new KeyValueStore(new KeyIndex(), records, leases);
  keys.revision = head.revision;
  keys.compactRevision = head.compactRevision;
  /** The next sub-revision of each revision. The rows do not store sub-revisions, and any distinct numbers will do. */
  const nextSub = new Map<number, number>();
  for (const [key, { record, bytes, lease }] of loaded) {
    const { created, modified: main, version } = record === undefined ? unread : readRecordFields(record);
    const sub = nextSub.get(main) ?? 0;
    nextSub.set(main, sub + 1);
    keys.index.append(key, () => ({ main, sub, created, version, bytes }));
    if (record !== undefined) records.append({ main, sub }, record, false);
    leases.attach(key, lease);
    leases.settle();
    const turn = budget.spend(1);
    if (turn !== undefined) await turn;
  }
  const { auth, alarms, downgrade } = tables;
  return { keys, leases, auth, alarms, downgrade, permission: new PermissionCheck(auth, leases), readElsewhere };
}

/** The revisions of a key whose record was not loaded. No real record has revision 1. */
const unread = { created: 1, modified: 1, version: 1 };
