import { kvrpcpb } from '@tikv-client/kvproto';
import type { ActionResult } from '@tikv-client/percolator';
import { checkBusy } from '../admission.js';
import { readRegion } from '../read-region.js';
import type { CommandHandler } from '../read-region.js';
import { byPanic, byRegion } from '../rejection.js';
import type { Rejection, Reject } from '../rejection.js';
import type { RegionPeer } from '../../region/region-peer.js';
import type { Store } from '../../store/store.js';
import { keyText } from '../../store/txn/key-text.js';
import type { TxnState } from '../../store/txn/txn-state.js';
import type { Release } from '../../version/release.js';
import { applyAction, wakeWaiters } from './apply-action.js';
import { raiseMaxTs } from './raise-max-ts.js';
import type { MaxTsCommand } from './raise-max-ts.js';
import { noKeysPanic } from './request-panics.js';
import { keysOutside, checkMode, checkSize, tryRead } from './txn-request.js';

interface TxnRequest {
  readonly context: kvrpcpb.Context | undefined;
}

/** A command that reads its keys and then writes, holding their latches throughout. */
export interface TxnWrite<Req extends TxnRequest, Res> {
  /** TiKV's name for the command. Set only for commands whose API version and keys are checked. */
  readonly checkedAs?: string | undefined;
  readonly keys: (request: Req) => readonly Uint8Array[];
  /** For a command that raises `max_ts`: its name, and the timestamp that a request reads at (0 if it reads nothing). */
  readonly reads?: { readonly as: MaxTsCommand; readonly at: (request: Req) => bigint } | undefined;
  /** Why a real store panics on the request, whatever its data. */
  readonly panic?: ((request: Req, release: Release) => string | undefined) | undefined;
  /** Maps the request's `disk_full_opt` to the effective one. @default AllowedOnAlmostFull */
  readonly diskFullOpt?: ((requested: kvrpcpb.DiskFullOpt) => kvrpcpb.DiskFullOpt) | undefined;
  /** An extra check that runs on the leader, under the latches. */
  readonly check?: ((request: Req, txn: TxnState, peer: RegionPeer) => Rejection | undefined) | undefined;
  readonly act: (request: Req, store: Store, peer: RegionPeer) => ActionResult<Res>;
  /** Called after the command's writes have been applied. */
  readonly applied?: ((request: Req, reply: Res, txn: TxnState) => void) | undefined;
}

export function txnWrite<Req extends TxnRequest, Res>(command: TxnWrite<Req, Res>): CommandHandler<Req, Res> {
  return (store, request, done, reject) => {
    const { context } = request;
    const keys = command.keys(request);
    const { reads } = command;
    const rejection =
      byPanic(command.panic?.(request, store.options.release)) ??
      (command.checkedAs === undefined
        ? undefined
        : (checkMode(store, context, { keys }, command.checkedAs) ?? checkSize(keys))) ??
      checkBusy(store, context) ??
      byPanic(noKeysPanic(keys)) ??
      (reads === undefined ? undefined : raiseMaxTs(store, reads.as, reads.at(request), context));
    if (rejection === undefined) runLatched(store, request, keys, command, done, reject);
    else reject(rejection);
  };
}

/** Runs a command under the latches of its keys. */
export function runLatched<Req extends TxnRequest, Res>(
  store: Store,
  request: Req,
  keys: readonly Uint8Array[],
  command: Pick<TxnWrite<Req, Res>, 'diskFullOpt' | 'check' | 'act' | 'applied'>,
  done: (reply: Res) => void,
  reject: Reject,
): void {
  const { AllowedOnAlmostFull, NotAllowedOnFull } = kvrpcpb.DiskFullOpt;
  const diskFullOpt = command.diskFullOpt?.(request.context?.diskFullOpt ?? NotAllowedOnFull) ?? AllowedOnAlmostFull;
  store.latches.acquire(keys.map(keyText), (release) => {
    const rejectAndRelease: Reject = (rejection) => {
      reject(rejection);
      release();
    };
    const run = (peer: RegionPeer): void => {
      const rejection = command.check?.(request, store.txn, peer) ?? keysOutside(peer, keys);
      if (rejection !== undefined) return rejectAndRelease(rejection);
      const apply = (result: ActionResult<Res>): void => {
        if (result.panic !== undefined) return rejectAndRelease(byPanic(result.panic));
        applyAction(
          store,
          peer,
          result,
          diskFullOpt,
          (regionError) => {
            if (regionError !== undefined) return rejectAndRelease(byRegion(regionError));
            command.applied?.(request, result.reply, store.txn);
            const handedOver = wakeWaiters(store, result.released);
            done(result.reply);
            release(handedOver);
          },
          release,
        );
      };
      tryRead(() => command.act(request, store, peer), apply, rejectAndRelease);
    };
    readRegion(store, request.context, run, rejectAndRelease);
  });
}
