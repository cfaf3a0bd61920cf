import { kvrpcpb } from '@tikv-client/kvproto';
import { Choices, closedEnd, logicalBits, maxUint64, step } from './history.js';
import type { History, Scope, Step } from './history.js';
import { RandomTransaction } from './random-transaction.js';
import type { Features } from './random-transaction.js';

const { RC, RCCheckTS, SI } = kvrpcpb.IsolationLevel;

/** A turn takes at most two timestamps, so all turns fit in a scope. */
const turns = 50;
const timestampsPerMs = 16n;
const maxOpenTransactions = 3;

/** Interleaved transactions on a few keys, with readers, lock resolvers, and late and repeated requests. */
export function txnHistory(seed: number, features: Features): History {
  return { name: `txn/${seed}`, mode: 'txn', steps: (scope) => txnSteps(seed, features, scope) };
}

function txnSteps(seed: number, features: Features, scope: Scope): Step[] {
  // The limit of 8,192 bytes applies to the encoded key.
  const choose = new Choices(seed, scope, [7279, 7280]);
  const issued: bigint[] = [];
  // Consecutive timestamps let a commit timestamp that a store computes equal another transaction's start timestamp.
  const nextTs = (): bigint => {
    const count = BigInt(issued.length);
    const ts = scope.firstTs + ((count / timestampsPerMs) << logicalBits) + (count % timestampsPerMs);
    issued.push(ts);
    return ts;
  };
  const all: RandomTransaction[] = [];
  const open = new Set<RandomTransaction>();
  const writes: Step[] = [];
  const steps: Step[] = [];
  for (let turn = 0; turn < turns; turn += 1) {
    const action = choose.pick(['own', 'own', 'own', 'own', 'own', 'other', 'other', 'read', 'read', 'repeat']);
    if (open.size === 0 || (open.size < maxOpenTransactions && choose.chance(0.1))) {
      const begun = new RandomTransaction(choose, nextTs, features);
      all.push(begun);
      open.add(begun);
    } else if (action === 'own') {
      const transaction = choose.pick([...open]);
      const next = transaction.ownStep();
      if (next === undefined) open.delete(transaction);
      else writes.push(next);
      // A request that is left out here is lost, or arrives late as a repetition.
      if (next !== undefined && choose.chance(0.9)) steps.push(next);
    } else if (action === 'other') {
      steps.push(choose.pick(all).otherStep());
    } else if (action === 'repeat' && writes.length > 0) {
      const { command, request } = choose.pick(writes);
      steps.push({ command, request: { ...request, context: { isRetryRequest: choose.chance(0.5) } } });
    } else {
      const version = choose.pick([nextTs(), issued.at(-1), choose.pick(issued), maxUint64]) ?? 0n;
      steps.push(readStep(choose, version, all));
    }
  }
  // Finally compare all that the stores hold, before and after a range is deleted.
  const contents = choose.keys.map((key) => step('MvccGetByKey', { key }));
  if (choose.chance(0.8)) return [...steps, ...contents];
  const { startKey, endKey } = choose.range();
  const deletion = step('KvDeleteRange', { startKey, endKey: closedEnd(endKey), notifyOnly: choose.chance(0.2) });
  return [...steps, ...contents, deletion, ...contents];
}

function readStep(choose: Choices, version: bigint, transactions: readonly RandomTransaction[]): Step {
  const passed = (): bigint[] => (choose.chance(0.2) ? choose.some(transactions).map(({ startTs }) => startTs) : []);
  const isolationLevel = choose.pick([SI, SI, SI, SI, RC, RCCheckTS]);
  const context = { isolationLevel, resolvedLocks: passed(), committedLocks: passed() };
  const maxVersion = choose.chance(0.1) ? 0n : version;
  return choose.pick([
    () => step('KvGet', { context, version, key: choose.pick(choose.keys) }),
    () => step('KvBatchGet', { context, version, keys: choose.anyKeys(), needCommitTs: choose.chance(0.3) }),
    () => step('KvScan', { context, version, ...choose.scan() }),
    () => step('KvScanLock', { maxVersion, ...choose.range(), limit: choose.pick([0, 1, 256]) }),
  ])();
}
