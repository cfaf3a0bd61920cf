import { etcdserverpb, mvccpb } from '@tikv-client/etcd-proto';
import { settled } from '../coroutine.js';
import type { Coroutine } from '../coroutine.js';
import { keyToString } from '../key-string.js';
import type { KeyState } from '../mvcc/key-history.js';
import { keyRange } from '../mvcc/key-range.js';
import type { KeyValueStore, WriteTxn } from '../mvcc/key-value-store.js';
import { recordBytesOf } from '../mvcc/read-meter.js';
import type { ReadMeter } from '../mvcc/read-meter.js';
import { findKeys, readRecords } from '../mvcc/stored-range.js';
import type { TurnBudget } from '../work-in-turns.js';

const { Compare_CompareResult: Result, Compare_CompareTarget: Target } = etcdserverpb;
type Compare = etcdserverpb.Compare;
type TxnRequest = etcdserverpb.TxnRequest;

/** The branch that a transaction takes, and the paths of the transactions nested in that branch. */
export interface TxnPath {
  readonly succeeded: boolean;
  readonly nested: readonly TxnPath[];
}

/** The state on which conditions are evaluated. */
export interface ComparedStore {
  readonly store: KeyValueStore;
  readonly write: Pick<WriteTxn, 'revision'>;
  readonly budget: TurnBudget;
  readonly meter?: ReadMeter | undefined;
}

/** Evaluates all conditions, nested ones too, on the state before the transaction. */
export function* choosePath(compared: ComparedStore, txn: TxnRequest): Coroutine<TxnPath> {
  const succeeded = txn.compare.length === 0 || (yield* allHold(compared, txn.compare));
  const nested: TxnPath[] = [];
  for (const { request } of succeeded ? txn.success : txn.failure) {
    if (request?.$case === 'requestTxn') nested.push(yield* choosePath(compared, request.requestTxn));
  }
  return { succeeded, nested };
}

/** True when each condition holds for every key of its range. */
function* allHold({ store, write, budget, meter }: ComparedStore, compares: readonly Compare[]): Coroutine<boolean> {
  const ranges: (readonly KeyState[])[] = [];
  const onDisk: KeyState[] = [];
  for (const compare of compares) {
    const { key, rangeEnd } = compare;
    const range = keyRange(key, rangeEnd);
    const { states } = yield* settled(findKeys(store, range, write.revision, budget.nextTurn, { meter }));
    yield* settled(budget.spend(states.length));
    ranges.push(states);
    if (needsRecord(compare)) for (const state of states) onDisk.push(state);
  }
  meter?.charge(0, recordBytesOf(onDisk));
  const records = yield* settled(readRecords(store, onDisk, budget.nextTurn));
  let next = 0;
  for (const [index, compare] of compares.entries()) {
    const states = ranges[index]!;
    // A missing key has no value to compare with; all its numbers are 0.
    if (states.length === 0 && (compare.target === Target.VALUE || !holdsFor(compare, absent))) return false;
    for (const state of states) {
      const turn = budget.spend(1);
      if (turn !== undefined) yield turn;
      if (!holdsFor(compare, needsRecord(compare) ? mvccpb.KeyValue.decode(records[next++]!) : fromIndex(state))) {
        return false;
      }
    }
  }
  return true;
}

/** Returns whether a condition holds, or `undefined` if it is on a range or needs more than the index has. */
export function holdsInIndex({ store, write }: ComparedStore, compare: Compare): boolean | undefined {
  if (compare.rangeEnd.length > 0 || needsRecord(compare)) return undefined;
  const state = store.index.at(keyToString(compare.key), write.revision);
  return holdsFor(compare, state === undefined ? absent : fromIndex(state));
}

/** Whether a comparison needs more than the index has. */
export function needsRecord({ target }: Compare): boolean {
  return target === Target.VALUE || target === Target.LEASE;
}

const absent = mvccpb.KeyValue.fromPartial({});

function fromIndex({ created, main, version }: KeyState): mvccpb.KeyValue {
  return { ...absent, createRevision: BigInt(created), modRevision: BigInt(main), version: BigInt(version) };
}

/** As in etcd, an operand that does not match the target's type counts as 0 or as an empty value. */
function holdsFor({ result, target, targetUnion: operand }: Compare, kv: mvccpb.KeyValue): boolean {
  switch (target) {
    case Target.VALUE:
      return satisfies(result, Buffer.compare(kv.value, operand?.$case === 'value' ? operand.value : absent.value));
    case Target.CREATE:
      return satisfies(
        result,
        difference(kv.createRevision, operand?.$case === 'createRevision' ? operand.createRevision : 0n),
      );
    case Target.MOD:
      return satisfies(result, difference(kv.modRevision, operand?.$case === 'modRevision' ? operand.modRevision : 0n));
    case Target.VERSION:
      return satisfies(result, difference(kv.version, operand?.$case === 'version' ? operand.version : 0n));
    case Target.LEASE:
      return satisfies(result, difference(kv.lease, operand?.$case === 'lease' ? operand.lease : 0n));
    default:
      return satisfies(result, 0);
  }
}

function difference(a: bigint, b: bigint): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function satisfies(result: etcdserverpb.Compare_CompareResult, difference: number): boolean {
  switch (result) {
    case Result.EQUAL:
      return difference === 0;
    case Result.NOT_EQUAL:
      return difference !== 0;
    case Result.GREATER:
      return difference > 0;
    case Result.LESS:
      return difference < 0;
    default:
      return true;
  }
}
