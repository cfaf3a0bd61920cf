import type { OrderedEngine } from '@tikv-client/engine';
import { downgradeKey } from './downgrade-target.js';
import { keyToString } from './key-string.js';
import { readRecordFields } from './mvcc/record.js';
import { decodeRevisionKey } from './mvcc/revision.js';
import { checkHeap } from './store-heap.js';
import { StoreSpace } from './store-space.js';
import type { StoreState } from './store-state.js';
import { visitInTurns } from './visit-in-turns.js';

export const statusKey: Buffer = Buffer.from('status');

/** The counters that are written with every batch, so that the state and the applied index agree after a restart. */
export interface StoreStatus {
  readonly appliedIndex: bigint;
  readonly revision: number;
  readonly compactRevision: number;
}

export function saveStatus({ writes, keys }: StoreState, appliedIndex: bigint): void {
  const { revision, compactRevision } = keys;
  writes.put('meta', statusKey, encodeStatus({ appliedIndex, revision, compactRevision }));
}

export function encodeStatus({ appliedIndex, revision, compactRevision }: StoreStatus): Uint8Array {
  const value = Buffer.alloc(24);
  value.writeBigUInt64BE(appliedIndex, 0);
  value.writeBigInt64BE(BigInt(revision), 8);
  value.writeBigInt64BE(BigInt(compactRevision), 16);
  return value;
}

/**
 * Fills an empty `state` with the engine's contents, and removes the records of an interrupted write. Returns the
 * applied index, which is 0 for an empty engine.
 * @throws RangeError if the state takes more heap than `maxHeapBytes`
 */
export async function loadState(
  space: StoreSpace,
  state: StoreState,
  yieldTurn: () => Promise<void>,
  maxHeapBytes: number,
): Promise<bigint> {
  const nextTurn = (): Promise<void> => {
    checkHeap(space, state, maxHeapBytes);
    return yieldTurn();
  };
  const { keys, leases, auth, alarms } = state;
  const [written, downgrade] = await space.getMany([statusKey, downgradeKey], 'meta');
  const status = decodeStatus(written);
  const unfinished = space.batch();
  await visitInTurns(space, { family: 'lease' }, nextTurn, (key, value) => leases.restore(key, value));
  await visitInTurns(space, { family: 'auth' }, nextTurn, (key, value) => auth.restore(key, value));
  await space.iterate({ family: 'alarm' }, (_key, value) => alarms.restore(value));
  await visitInTurns(space, { family: 'key' }, nextTurn, (key, record) => {
    const revision = decodeRevisionKey(key);
    if (revision.main > (status?.revision ?? 0)) {
      unfinished.delete('key', Uint8Array.from(key));
      return;
    }
    const { key: name, created, version, lease } = readRecordFields(record);
    const nameText = keyToString(name);
    const { main, sub, tombstone } = revision;
    keys.index.append(nameText, () => ({ main, sub, created, version: tombstone ? 0 : version, bytes: record.length }));
    leases.attach(nameText, tombstone ? 0n : lease);
    leases.settle();
    keys.records.account(key.length + record.length);
  });
  if (!unfinished.operations.isEmpty) await space.write(unfinished);
  state.downgrade.restore(downgrade);
  if (status === undefined) return 0n;
  keys.revision = status.revision;
  keys.compactRevision = status.compactRevision;
  return status.appliedIndex;
}

/** Returns the index that a store on this engine would open with. It writes nothing. */
export async function appliedIndexIn(engine: OrderedEngine): Promise<bigint> {
  const [status] = await (await StoreSpace.open(engine)).getMany([statusKey], 'meta');
  return decodeStatus(status)?.appliedIndex ?? 0n;
}

export function decodeStatus(value: Uint8Array | undefined): StoreStatus | undefined {
  if (value === undefined) return undefined;
  const view = new DataView(value.buffer, value.byteOffset);
  return {
    appliedIndex: view.getBigUint64(0),
    revision: Number(view.getBigInt64(8)),
    compactRevision: Number(view.getBigInt64(16)),
  };
}
