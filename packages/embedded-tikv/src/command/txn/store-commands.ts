import { coprocessor } from '@tikv-client/kvproto';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { checkBusy } from '../admission.js';
import type { CommandHandler } from '../read-region.js';
import { byPanic, otherRejection } from '../rejection.js';
import { waitForEntry } from '../../store/txn/deadlock/deadlock-detector.js';

/** Lists the lock waiters of the whole store. Like the other commands in this file, it needs no region. */
export const getLockWaitInfo: CommandHandler<kvrpcpb.GetLockWaitInfoRequest, kvrpcpb.GetLockWaitInfoResponse> = (
  store,
  _request,
  done,
) => {
  const entries = [...store.txn.waits.all()].map(({ waiter: { startTs, key, resourceGroupTag }, lock }) =>
    // The lock info of shared locks has no start timestamp.
    waitForEntry({ waiter: startTs, holder: lock.kind === 'shared' ? 0n : lock.startTs, key, resourceGroupTag }),
  );
  done({ regionError: undefined, error: '', entries });
};

export const broadcastTxnStatus: CommandHandler<
  kvrpcpb.BroadcastTxnStatusRequest,
  kvrpcpb.BroadcastTxnStatusResponse
> = (store, request, done, reject) => {
  if (
    request.txnStatus.some(({ isCompleted, commitTs, rolledBack }) => isCompleted && commitTs === 0n && !rolledBack)
  ) {
    return reject(byPanic('a completed transaction is neither committed nor rolled back'));
  }
  for (const { startTs, commitTs } of request.txnStatus) store.txn.committed.committed(startTs, commitTs);
  done({});
};

/** The store's safe timestamp for the requested range, below which no data can change. 0 means unknown. */
export const getStoreSafeTs: CommandHandler<kvrpcpb.StoreSafeTSRequest, kvrpcpb.StoreSafeTSResponse> = (
  store,
  { keyRange },
  done,
) => done({ safeTs: store.safeTs(keyRange) });

export const coprocessorRequest: CommandHandler<coprocessor.Request, coprocessor.Response> = (
  store,
  request,
  done,
  reject,
) => {
  const busy = checkBusy(store, request.context);
  if (busy === undefined) done(coprocessor.Response.fromPartial({ otherError: 'this store has no coprocessor' }));
  else reject(busy);
};

export const rawCoprocessor: CommandHandler<kvrpcpb.RawCoprocessorRequest, kvrpcpb.RawCoprocessorResponse> = (
  store,
  request,
  _done,
  reject,
) => reject(checkBusy(store, request.context) ?? otherRejection('Coprocessor plugin is disabled!'));

export const kvImport: CommandHandler<kvrpcpb.ImportRequest, kvrpcpb.ImportResponse> = (
  _store,
  _request,
  _done,
  reject,
) => reject(byPanic('not implemented'));

export const getHealthFeedback: CommandHandler<kvrpcpb.GetHealthFeedbackRequest, kvrpcpb.GetHealthFeedbackResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const busy = checkBusy(store, request.context);
  if (busy === undefined) done({ regionError: undefined, healthFeedback: store.healthFeedback() });
  else reject(busy);
};
