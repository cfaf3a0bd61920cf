import { encodeBytes } from '@tikv-client/codec';
import type { EngineRange } from '@tikv-client/engine';
import { kvrpcpb } from '@tikv-client/kvproto';
import {
  findLocks,
  findPessimisticLocks,
  pessimisticRollback,
  resolvableBy,
  resolveBatchLocks,
  resolveLock,
  resolveLockBatch,
} from '@tikv-client/percolator';
import type { FoundLocks } from '@tikv-client/percolator';
import { checkBusy } from '../admission.js';
import { readRegion } from '../read-region.js';
import type { CommandHandler } from '../read-region.js';
import type { Reject } from '../rejection.js';
import type { RegionPeer } from '../../region/region-peer.js';
import type { Store } from '../../store/store.js';
import { withoutRecordsOfRollback } from './seeded-bug-results.js';
import { runLatched, txnWrite } from './txn-write.js';
import { tryRead, viewOf } from './txn-request.js';

type Resolve = kvrpcpb.ResolveLockRequest;
type PessimisticRollback = kvrpcpb.PessimisticRollbackRequest;

const resolveKeys = txnWrite<Resolve, kvrpcpb.ResolveLockResponse>({
  panic: ({ startVersion }) => (startVersion === 0n ? 'a request with keys needs a start version' : undefined),
  keys: (request) => request.keys,
  act: (request, store, peer) => withoutRecordsOfRollback(store, request, resolveLock(viewOf(store, peer), request)),
  applied: (request, reply, txn) => {
    if (reply.error === undefined) txn.committed.committed(request.startVersion, request.commitVersion);
  },
});

/** Resolves the given keys, or else all locks of the given transactions in the region, in batches. */
export const kvResolveLock: CommandHandler<Resolve, kvrpcpb.ResolveLockResponse> = (store, request, done, reject) => {
  if (request.keys.length > 0) return resolveKeys(store, request, done, reject);
  const accept = resolvableBy(request);
  sweep(store, request, reject, {
    find: (peer, range) => findLocks(viewOf(store, peer), range, accept, resolveBatchLocks),
    run: (found, next) => {
      let resolved = 0;
      runLatched<Resolve, kvrpcpb.ResolveLockResponse>(
        store,
        request,
        found.map((one) => one.key),
        {
          act: (one, _store, peer) => {
            const result = resolveLockBatch(viewOf(store, peer), one, found);
            resolved = result.resolved;
            return withoutRecordsOfRollback(store, one, result);
          },
          applied: ({ startVersion, commitVersion, txnInfos }, _reply, txn) => {
            txn.committed.committed(startVersion, commitVersion);
            for (const { txn: startTs, status } of txnInfos) txn.committed.committed(startTs, status);
          },
        },
        (reply) => {
          if (reply.error === undefined) next(found[resolved]?.key);
          else done(reply);
        },
        reject,
      );
    },
    end: () => done(kvrpcpb.ResolveLockResponse.fromPartial({})),
  });
};

const rollBackKeys = txnWrite<PessimisticRollback, kvrpcpb.PessimisticRollbackResponse>({
  keys: (request) => request.keys,
  act: (request, store, peer) => pessimisticRollback(viewOf(store, peer), request),
});

/**
 * Rolls back the given keys. Without keys, TiKV 7.6 and later release all of the transaction's pessimistic locks in
 * the region, and earlier versions panic.
 */
export const kvPessimisticRollback: CommandHandler<PessimisticRollback, kvrpcpb.PessimisticRollbackResponse> = (
  store,
  request,
  done,
  reject,
) => {
  if (request.keys.length > 0 || !store.options.release.rollsBackWithoutKeys) {
    return rollBackKeys(store, request, done, reject);
  }
  const { startVersion, forUpdateTs } = request;
  sweep(store, request, reject, {
    find: (peer, range) =>
      findPessimisticLocks(viewOf(store, peer), range, startVersion, forUpdateTs, resolveBatchLocks),
    run: (found, next) => {
      const keys = found.map((one) => one.key);
      const rolledBack = (reply: kvrpcpb.PessimisticRollbackResponse): void => {
        if (reply.errors.length === 0) next(undefined);
        else done(reply);
      };
      rollBackKeys(store, { ...request, keys }, rolledBack, reject);
    },
    end: () => done(kvrpcpb.PessimisticRollbackResponse.fromPartial({})),
  });
};

interface Sweep {
  readonly find: (peer: RegionPeer, range: EngineRange) => FoundLocks;
  /** Processes a batch, then calls `next` with the first unprocessed key, or with undefined if it processed all. */
  readonly run: (found: FoundLocks['locks'], next: (from: Uint8Array | undefined) => void) => void;
  readonly end: () => void;
}

/**
 * Iterates over a region's locks in batches. Each batch is found without latches, and rechecked once its keys are
 * latched.
 */
function sweep(
  store: Store,
  { context }: { readonly context: kvrpcpb.Context | undefined },
  reject: Reject,
  { find, run, end }: Sweep,
): void {
  const busy = checkBusy(store, context);
  if (busy !== undefined) return reject(busy);
  const step = (start: Uint8Array | undefined): void => {
    const resolve = ({ locks, next }: FoundLocks): void => {
      if (locks.length === 0) return end();
      run(locks, (from) => {
        const goOn = from === undefined ? next : encodeBytes(from);
        if (goOn === undefined) end();
        // Yield, so that a region with many locks does not overflow the stack.
        else store.clock.nextTurn(() => step(goOn));
      });
    };
    readRegion(store, context, (peer) => tryRead(() => find(peer, { start }), resolve, reject), reject);
  };
  step(undefined);
}
