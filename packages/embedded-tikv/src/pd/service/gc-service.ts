import { pdMethods } from '@tikv-client/kvproto';
import type { pdpb } from '@tikv-client/kvproto';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Handlers, UnaryHandler } from '@tikv-client/transport';
import type { MemberContext } from './member-context.js';
import { okHeader } from './response-header.js';
import { leaderOnly, unaryMethod } from './unary-method.js';
import { barrierTtl, nullKeyspaceId } from '../state/gc-states.js';
import type { GcBarrier, GcState, ServiceSafePoint } from '../state/gc-states.js';
import { PdStateError } from '../state/pd-error.js';

interface KeyspaceChoice {
  readonly keyspace: pdpb.KeyspaceScope['keyspace'];
}

/** No scope means the cluster-wide GC. A scope without an id means keyspace 0, because protobuf omits a zero. */
function keyspaceOf(scope: KeyspaceChoice | undefined): number {
  if (scope === undefined) {
    return nullKeyspaceId;
  }
  const { keyspace } = scope;
  return keyspace?.$case === 'keyspaceId' ? keyspace.keyspaceId : (keyspace?.keyspaceIdentity.keyspaceId ?? 0);
}

function barrierInfo(barrier: GcBarrier, now: number): pdpb.GCBarrierInfo {
  return { barrierId: barrier.id, barrierTs: barrier.ts, ttlSeconds: barrierTtl(barrier, now) };
}

function stateInfo(gc: GcState, withBarriers: boolean, now: number): pdpb.GCState {
  return {
    keyspaceScope: { keyspace: { $case: 'keyspaceId', keyspaceId: gc.keyspaceId } },
    isKeyspaceLevelGc: gc.isKeyspaceLevel,
    txnSafePoint: gc.txnSafePoint,
    gcSafePoint: gc.gcSafePoint,
    gcBarriers: withBarriers ? gc.barriers.map((barrier) => barrierInfo(barrier, now)) : [],
  };
}

/** Reports a `PdStateError` as a gRPC status, as PD's legacy safe point methods do, and not in the response header. */
function orStatus<T>(run: () => T): T {
  try {
    return run();
  } catch (thrown) {
    if (thrown instanceof PdStateError) {
      throw new StatusError(StatusCode.UNKNOWN, thrown.message);
    }
    throw thrown;
  }
}

/** Handlers for GC states: txn safe points, GC safe points and barriers. */
function stateCalls(context: MemberContext): Record<string, UnaryHandler> {
  const { gc, now } = context.state;
  return {
    [pdMethods.GetGCState.path]: unaryMethod(context, leaderOnly, pdMethods.GetGCState, (request, { header }) => {
      const at = now();
      return {
        header,
        gcState: stateInfo(gc.state(keyspaceOf(request.keyspaceScope)), !request.excludeGcBarriers, at),
        globalGcBarriers: request.includeGlobalGcBarriers
          ? { barriers: gc.globalBarriers().map((barrier) => barrierInfo(barrier, at)) }
          : undefined,
      };
    }),
    [pdMethods.GetAllKeyspacesGCStates.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.GetAllKeyspacesGCStates,
      (request, { header }) => {
        const at = now();
        return {
          header,
          gcStates: gc.states().map((one) => stateInfo(one, !request.excludeGcBarriers, at)),
          globalGcBarriers: request.excludeGlobalGcBarriers
            ? []
            : gc.globalBarriers().map((barrier) => barrierInfo(barrier, at)),
        };
      },
    ),
    [pdMethods.AdvanceTxnSafePoint.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.AdvanceTxnSafePoint,
      (request, { header }) => {
        const move = gc.advanceTxnSafePoint(keyspaceOf(request.keyspaceScope), request.target, now());
        return {
          header,
          oldTxnSafePoint: move.before,
          newTxnSafePoint: move.after,
          blockerDescription: move.blockerDescription,
        };
      },
    ),
    [pdMethods.AdvanceGCSafePoint.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.AdvanceGCSafePoint,
      (request, { header }) => {
        const move = gc.advanceGcSafePoint(keyspaceOf(request.keyspaceScope), request.target);
        return { header, oldGcSafePoint: move.before, newGcSafePoint: move.after };
      },
    ),
    [pdMethods.SetGCBarrier.path]: unaryMethod(context, leaderOnly, pdMethods.SetGCBarrier, (request, { header }) => {
      const at = now();
      const { barrierId, barrierTs, ttlSeconds } = request;
      const barrier = gc.setBarrier(keyspaceOf(request.keyspaceScope), barrierId, barrierTs, ttlSeconds, at);
      return { header, newBarrierInfo: barrierInfo(barrier, at) };
    }),
    [pdMethods.DeleteGCBarrier.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.DeleteGCBarrier,
      (request, { header }) => {
        const barrier = gc.deleteBarrier(keyspaceOf(request.keyspaceScope), request.barrierId);
        return { header, deletedBarrierInfo: barrier && barrierInfo(barrier, now()) };
      },
    ),
    [pdMethods.SetGlobalGCBarrier.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.SetGlobalGCBarrier,
      (request, { header }) => {
        const at = now();
        const barrier = gc.setGlobalBarrier(request.barrierId, request.barrierTs, request.ttlSeconds, at);
        return { header, newBarrierInfo: barrierInfo(barrier, at) };
      },
    ),
    [pdMethods.DeleteGlobalGCBarrier.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.DeleteGlobalGCBarrier,
      (request, { header }) => {
        const barrier = gc.deleteGlobalBarrier(request.barrierId);
        return { header, deletedBarrierInfo: barrier && barrierInfo(barrier, now()) };
      },
    ),
  };
}

/** Handlers for the legacy methods, which predate GC states. */
function olderCalls(context: MemberContext): Record<string, UnaryHandler> {
  const { gc, legacySafePoints, release, now } = context.state;
  const secondsLeft = (minimum: ServiceSafePoint) => minimum.expiredAt - BigInt(Math.floor(now() / 1000));
  return {
    [pdMethods.GetGCSafePoint.path]: unaryMethod(context, leaderOnly, pdMethods.GetGCSafePoint, (_, { header }) => {
      orStatus(() => legacySafePoints?.checkGcSafePoint());
      return { header, safePoint: gc.state(nullKeyspaceId).gcSafePoint };
    }),
    [pdMethods.UpdateGCSafePoint.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.UpdateGCSafePoint,
      (request, { header }) => ({ header, newSafePoint: gc.updateGcSafePoint(nullKeyspaceId, request.safePoint) }),
    ),
    [pdMethods.UpdateServiceGCSafePoint.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.UpdateServiceGCSafePoint,
      (request, { header }) => {
        const service = Buffer.from(request.serviceId).toString();
        const minimum = orStatus(() =>
          legacySafePoints === undefined
            ? gc.updateServiceSafePoint(nullKeyspaceId, service, request.safePoint, request.TTL, now())
            : legacySafePoints.update(service, request.safePoint, request.TTL, context.state.unixSeconds()),
        );
        return {
          header,
          serviceId: Buffer.from(minimum.serviceId),
          TTL: secondsLeft(minimum),
          minSafePoint: minimum.safePoint,
        };
      },
    ),
    [pdMethods.GetGCSafePointV2.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.GetGCSafePointV2,
      (request, { header }) => ({ header, safePoint: orStatus(() => gc.state(keyspaceOf(request)).gcSafePoint) }),
    ),
    [pdMethods.UpdateGCSafePointV2.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.UpdateGCSafePointV2,
      (request, { header }) => ({
        header,
        newSafePoint: orStatus(() => gc.updateGcSafePoint(keyspaceOf(request), request.safePoint)),
      }),
    ),
    [pdMethods.UpdateServiceSafePointV2.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.UpdateServiceSafePointV2,
      (request, { header }) => {
        const service = Buffer.from(request.serviceId).toString();
        const minimum = orStatus(() =>
          gc.updateServiceSafePoint(keyspaceOf(request), service, request.safePoint, request.ttl, now()),
        );
        return {
          header,
          serviceId: Buffer.from(minimum.serviceId),
          ttl: secondsLeft(minimum),
          minSafePoint: minimum.safePoint,
        };
      },
    ),
    [pdMethods.GetAllGCSafePointV2.path]: unaryMethod(
      context,
      leaderOnly,
      pdMethods.GetAllGCSafePointV2,
      (_, { header }) => ({
        header,
        gcSafePoints: gc
          .states()
          .filter((one) => one.keyspaceId !== nullKeyspaceId)
          // A PD without GC states (up to 8.5) lists only the safe points that have been set.
          .filter((one) => release.hasGcStates || one.gcSafePoint > 0n)
          .map((one) => ({
            keyspace: { $case: 'keyspaceId' as const, keyspaceId: one.keyspaceId },
            gcSafePoint: one.gcSafePoint,
          })),
        revision: 0n,
      }),
    ),
  };
}

/** All GC handlers: GC states with barriers, and the legacy safe point methods. */
export function gcHandlers(context: MemberContext): Handlers {
  const header = okHeader(context.state.clusterId);
  return {
    unary: {
      ...stateCalls(context),
      ...olderCalls(context),
      [pdMethods.ReportMinResolvedTS.path]: unaryMethod(context, leaderOnly, pdMethods.ReportMinResolvedTS, () => ({
        header,
      })),
    },
    stream: {
      [pdMethods.WatchGCSafePointV2.path]: (stream) => {
        const message = 'WatchGCSafePointV2 is obsolete. Poll GetAllKeyspacesGCStates instead if necessary';
        stream.end({ code: StatusCode.UNIMPLEMENTED, message });
        return { onMessage() {} };
      },
    },
  };
}
