import type { Awaitable } from '@tikv-client/engine';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { applyCommand } from './apply/apply-command.js';
import type { ApplyEvents, EntryPosition } from './apply/command-handler.js';
import type { StoredTxn } from './apply/stored-response.js';
import { runTxn } from './apply/txn.js';
import type { ExternalRanges } from './apply/txn.js';
import { PermissionCheck } from './auth/check-permission.js';
import type { Command } from './command.js';
import type { KeyString } from './key-string.js';
import { encodeLease, leaseKey, LeaseTable } from './lease/lease-table.js';
import type { LeaseTtl } from './lease/lease-table.js';
import { KeyIndex } from './mvcc/key-index.js';
import { KeyValueStore } from './mvcc/key-value-store.js';
import { RecordStore } from './mvcc/record-store.js';
import { readRecordFields } from './mvcc/record.js';
import type { ServedState } from './served-store.js';
import type { StoreTables } from './store-tables.js';
import type { WriteSink } from './store-writes.js';
import type { TurnBudget } from './work-in-turns.js';

/** A live key. */
export interface LiveKey {
  /** Undefined if the key was found only through its lease. It can then be deleted, but not read. */
  readonly record: Uint8Array | undefined;
  /** The size of the record. */
  readonly bytes: number;
  readonly lease: bigint;
}

/** What a backend has loaded for the footprints of some commands. */
export interface LoadedRows {
  readonly revisions: ServedState['keys'];
  readonly keys: ReadonlyMap<KeyString, LiveKey>;
  readonly leases: Iterable<LeaseTtl>;
  readonly tables: StoreTables;
  readonly readElsewhere: ExternalRanges;
}

/** A state that holds only some keys and leases. `keys` and `leases` reflect the commands applied so far. */
export interface PartialState extends Pick<ServedState, 'keys' | 'leases'> {
  /** Applies a command, and returns its response. @throws Refusal without having changed anything */
  apply(command: Command, position: EntryPosition, events: ApplyEvents): Awaitable<object>;
  /** Runs a read-only transaction. */
  readTxn(request: etcdserverpb.TxnRequest): Awaitable<StoredTxn>;
}

/** Drops writes. The backend derives its own from the events and the final state instead. */
const discard: WriteSink = { put: () => undefined, delete: () => undefined };

function notLoaded(): never {
  throw new Error('a command read a record outside its footprint');
}

/**
 * Builds a state from the rows that some commands can touch. Applying those commands to it has the same
 * result as on a state that holds everything.
 */
export async function partialState(
  { revisions, keys: loaded, leases: named, tables, readElsewhere }: LoadedRows,
  budget: TurnBudget,
): Promise<PartialState> {
  const leases = new LeaseTable(discard);
  for (const lease of named) leases.restore(leaseKey(lease.id), encodeLease(lease));
  const records = new RecordStore({ getMany: notLoaded, iterate: notLoaded }, discard);
  const keys = new KeyValueStore(new KeyIndex(), records, leases);
  keys.revision = revisions.revision;
  keys.compactRevision = revisions.compactRevision;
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
  const state = { keys, leases, auth, alarms, downgrade, permission: new PermissionCheck(auth, leases), readElsewhere };
  return {
    keys,
    leases,
    apply: (command, position, events) => applyCommand(command, { state, events, position, budget }),
    readTxn: (request) => runTxn({ store: keys, write: keys.begin(), budget, isAwaited: true, readElsewhere }, request),
  };
}

/** The revisions of a key whose record was not loaded. No real record has revision 1. */
const unread = { created: 1, modified: 1, version: 1 };
