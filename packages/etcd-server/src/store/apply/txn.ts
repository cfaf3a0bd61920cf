import type { Awaitable } from '@tikv-client/engine';
import type { etcdserverpb } from '@tikv-client/etcd-proto';
import { run, settled } from '../coroutine.js';
import type { Coroutine } from '../coroutine.js';
import { continueWith } from '../continue-with.js';
import type { KeyState } from '../mvcc/key-history.js';
import { keyRange } from '../mvcc/key-range.js';
import type { KeyValueStore, WriteTxn } from '../mvcc/key-value-store.js';
import type { ReadMeter } from '../mvcc/read-meter.js';
import type { RecordReader } from '../mvcc/record-store.js';
import { headerAt } from '../mvcc/range-read.js';
import { findKeys, findRange, finishRange, readRecords, recordsOf } from '../mvcc/stored-range.js';
import type { StoredRange } from '../mvcc/stored-range.js';
import type { TurnBudget } from '../work-in-turns.js';
import * as operations from './key-operations.js';
import type { StoredDeletion, StoredResponse, StoredTxn } from './stored-response.js';
import { choosePath, holdsInIndex } from './txn-compare.js';
import type { TxnPath } from './txn-compare.js';

type TxnRequest = etcdserverpb.TxnRequest;

/** The context of a transaction or a delete. */
export interface TxnWork {
  readonly store: KeyValueStore;
  /**
   * The pending write, which the caller commits. Its changes are invisible until then, even across event-loop
   * iterations.
   */
  readonly write: WriteTxn;
  readonly budget: TurnBudget;
  /** False if no caller waits for the response, which then omits what was read. */
  readonly isAwaited: boolean;
  readonly readElsewhere?: ExternalRanges | undefined;
  /** Only a read-only transaction may have one, because applying a write must not fail. */
  readonly meter?: ReadMeter | undefined;
}

/**
 * Reads a range that a backend has not loaded into the command's state. Returns `undefined` for a range that has been
 * loaded.
 */
export type ExternalRanges = (request: etcdserverpb.RangeRequest) => Promise<StoredRange> | undefined;

/**
 * Runs a transaction in three steps: evaluate the conditions on the previous state, check the chosen operations, and
 * apply them. Applying cannot fail, and each operation sees the earlier ones' changes.
 * @throws Refusal without having changed anything, possibly as a rejection
 * @throws RecordMissing if a read-only transaction's revision was compacted meanwhile
 */
export function runTxn(work: TxnWork, txn: TxnRequest): Awaitable<StoredTxn> {
  return compareAndPut(work, txn) ?? run(perform(work, txn));
}

/**
 * Runs the commonest transaction, which Kubernetes sends for each write, without the cost of generators: one condition
 * holds and one put follows, and neither reads a record. Returns `undefined`, having changed nothing, for any other.
 */
function compareAndPut(work: TxnWork, { compare, success }: TxnRequest): StoredTxn | undefined {
  if (compare.length !== 1 || success.length !== 1) return undefined;
  const { request } = success[0]!;
  if (request?.$case !== 'requestPut' || operations.readsPrevious(request.requestPut)) return undefined;
  if (holdsInIndex(work, compare[0]!) !== true) return undefined;
  operations.checkPut(work.store, request.requestPut);
  const { key, value, lease } = request.requestPut;
  const revision = work.write.put(key, value, lease);
  const response = { header: headerAt(revision), prevKv: undefined };
  return { header: headerAt(revision), succeeded: true, responses: [{ kind: 'put', response }] };
}

/** Deletes keys, and returns their previous values if requested. */
export function deleteKeys(work: TxnWork, request: etcdserverpb.DeleteRangeRequest): Awaitable<StoredDeletion> {
  return continueWith(deleteRange(work, request), ({ wanted, fill }) =>
    continueWith(readRecords(work.store, wanted, work.budget.nextTurn), fill),
  );
}

/** Returns whether both branches contain only range reads. */
export function isReadOnly({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].every(({ request }) => request?.$case === 'requestRange');
}

/** Returns whether every operation is a serializable range read. */
export function isSerializable({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].every(
    ({ request }) => request?.$case === 'requestRange' && request.requestRange.serializable,
  );
}

/** A response that still needs records (stored key-values). The records of all operations are fetched together. */
interface Unfilled<Response> {
  readonly wanted: readonly KeyState[];
  /** Completes the response. `records` correspond to `wanted`, in order. */
  readonly fill: (records: readonly Uint8Array[]) => Awaitable<Response>;
}

function* perform(work: TxnWork, txn: TxnRequest): Coroutine<StoredTxn> {
  const { store, write, budget } = work;
  const path = yield* choosePath(work, txn);
  check(work, txn, path);
  const read = yield* settled(store.records.prefetch(recordsOfPuts(store, txn, path)));
  const { wanted, fill } = yield* execute(work, read, txn, path);
  const response = yield* settled(fill(yield* settled(readRecords(store, wanted, budget.nextTurn))));
  // Only the outermost transaction reports its revision, as in etcd.
  response.header = headerAt(write.revision);
  return response;
}

type KeyRequest = Exclude<etcdserverpb.RequestOp['request'], undefined | { $case: 'requestTxn' }>;
type PathStep = { readonly request: KeyRequest } | { readonly txn: TxnRequest; readonly path: TxnPath };

/** The operations of the branch that is taken; a nested transaction comes with its own path. */
function* steps(txn: TxnRequest, path: TxnPath): Generator<PathStep> {
  let nested = 0;
  for (const { request } of path.succeeded ? txn.success : txn.failure) {
    if (request === undefined) continue;
    if (request.$case === 'requestTxn') yield { txn: request.requestTxn, path: path.nested[nested++]! };
    else yield { request };
  }
}

function check(work: TxnWork, txn: TxnRequest, path: TxnPath): void {
  const { store, write } = work;
  for (const step of steps(txn, path)) {
    if ('txn' in step) check(work, step.txn, step.path);
    else if (step.request.$case === 'requestPut') operations.checkPut(store, step.request.requestPut);
    else if (step.request.$case === 'requestRange') operations.checkRange(store, write, step.request.requestRange);
  }
}

/** Collects the previous records that puts read. Nested transactions may hold 100,000 puts, so they share one array. */
function recordsOfPuts(store: KeyValueStore, txn: TxnRequest, path: TxnPath, states: KeyState[] = []): KeyState[] {
  for (const step of steps(txn, path)) {
    if ('txn' in step) recordsOfPuts(store, step.txn, step.path, states);
    else if (step.request.$case === 'requestPut') {
      for (const state of operations.recordsOfPut(store, step.request.requestPut)) states.push(state);
    }
  }
  return states;
}

function* execute(work: TxnWork, read: RecordReader, txn: TxnRequest, path: TxnPath): Coroutine<Unfilled<StoredTxn>> {
  const { store, write, isAwaited } = work;
  const parts: Unfilled<StoredResponse>[] = [];
  for (const step of steps(txn, path)) {
    if ('txn' in step) {
      parts.push(operationResponse('txn', yield* execute(work, read, step.txn, step.path)));
      continue;
    }
    const { request } = step;
    switch (request.$case) {
      case 'requestRange':
        if (isAwaited) parts.push(yield* settled(findRecords(work, request.requestRange)));
        break;
      case 'requestPut': {
        const response = operations.put(store, read, write, request.requestPut);
        parts.push({ wanted: none, fill: () => ({ kind: 'put', response }) });
        const turn = work.budget.spend(1);
        if (turn !== undefined) yield turn;
        break;
      }
      case 'requestDeleteRange':
        parts.push(operationResponse('deleteRange', yield* settled(deleteRange(work, request.requestDeleteRange))));
        break;
    }
  }
  const { succeeded } = path;
  return {
    wanted: joined(parts.map(({ wanted }) => wanted)),
    fill: (records) => run(fillAll(parts, records, succeeded)),
  };
}

function* fillAll(
  parts: readonly Unfilled<StoredResponse>[],
  records: readonly Uint8Array[],
  succeeded: boolean,
): Coroutine<StoredTxn> {
  const responses: StoredResponse[] = [];
  let start = 0;
  for (const { wanted, fill } of parts) {
    const end = start + wanted.length;
    responses.push(yield* settled(fill(parts.length === 1 ? records : records.slice(start, end))));
    start = end;
  }
  return { header: headerAt(0), succeeded, responses };
}

/** Looks up a range, including the transaction's earlier changes. */
function findRecords(
  { store, write, budget, readElsewhere, meter }: TxnWork,
  request: etcdserverpb.RangeRequest,
): Awaitable<Unfilled<StoredResponse>> {
  const { revision } = write;
  const external = readElsewhere?.(request);
  if (external !== undefined) {
    return external.then((found) =>
      operationResponse('range', { wanted: none, fill: () => ({ ...found, header: headerAt(revision) }) }),
    );
  }
  const { nextTurn } = budget;
  const at = request.revision > 0n ? Number(request.revision) : revision;
  return continueWith(findRange(store, request, { revision, at }, nextTurn, { meter }), (found) =>
    continueWith(budget.spend(found.count), () =>
      operationResponse('range', {
        wanted: recordsOf(found),
        fill: (records) => finishRange(found, records, nextTurn),
      }),
    ),
  );
}

function deleteRange(
  { store, write, budget, isAwaited }: TxnWork,
  { key, rangeEnd, prevKv }: etcdserverpb.DeleteRangeRequest,
): Awaitable<Unfilled<StoredDeletion>> {
  return continueWith(findKeys(store, keyRange(key, rangeEnd), write.revision, budget.nextTurn), ({ states }) => {
    const deleting = write.deleteInTurns(
      states.map((state) => state.key),
      budget.nextTurn,
    );
    return continueWith(deleting, () =>
      continueWith(budget.spend(states.length), () => {
        const header = headerAt(write.revision);
        return {
          wanted: prevKv && isAwaited ? states : none,
          fill: (records) => ({ header, deleted: states.length, records }),
        };
      }),
    );
  });
}

/** Wraps a pending response as the response to one operation of a transaction. */
function operationResponse<Kind extends 'range' | 'deleteRange' | 'txn'>(
  kind: Kind,
  { wanted, fill }: Unfilled<Extract<StoredResponse, { kind: Kind }>['response']>,
): Unfilled<StoredResponse> {
  const named = (response: unknown): StoredResponse => ({ kind, response }) as StoredResponse;
  return { wanted, fill: (records) => continueWith(fill(records), named) };
}

const none: readonly KeyState[] = [];

/** The number of lists per `concat` call. The stack limits the number of arguments. */
const listsPerCall = 1_000;

/** Concatenates the lists with `concat`, which is much faster than pushing each item. */
function joined(lists: readonly (readonly KeyState[])[]): readonly KeyState[] {
  if (lists.length === 1) return lists[0]!;
  if (lists.length <= listsPerCall) return none.concat(...lists);
  const longer: (readonly KeyState[])[] = [];
  for (let start = 0; start < lists.length; start += listsPerCall) {
    longer.push(none.concat(...lists.slice(start, start + listsPerCall)));
  }
  return joined(longer);
}
