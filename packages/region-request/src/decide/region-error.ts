import { RegionError, redactText } from '@tikv-client/errors';
import type { RedactMode, RegionErrorKind } from '@tikv-client/errors';
import type { errorpb } from '@tikv-client/kvproto';
import type { Region, ReplicaSelector, Target, VerdictFacts } from '@tikv-client/region-cache';
import { compareEpochs, isEpochStale } from '@tikv-client/region-cache';

/** A region error and the attempt that received it. */
export interface RegionErrorCase {
  readonly region: Region;
  readonly target: Target;
  readonly selector: ReplicaSelector;
  readonly error: errorpb.Error;
}

/**
 * Collects the facts by which `verdictTable` decides how to handle a region error. It changes no state: the caller
 * applies the effects of that decision.
 */
export function verdictFacts(
  one: RegionErrorCase & {
    readonly kind: RegionErrorKind;
    readonly repeatable: boolean;
    readonly shortTimeout: boolean;
  },
): VerdictFacts {
  const { region, target, selector, kind, error, repeatable, shortTimeout } = one;
  const busy = error.serverIsBusy;
  return {
    hint: leaderHint(region, error),
    repeated: selector.hasGiven(target.index, kind),
    replicaRead: target.replicaRead || (target.staleRead === true && target.index !== region.leader),
    leaderUntried: selector.leaderUntried(target.index),
    shortTimeout,
    epoch: kind === 'epochNotMatch' ? compareEpochs(region, error.epochNotMatch?.currentRegions ?? []) : 'empty',
    busy:
      busy === undefined || busy.estimatedWaitMs === 0
        ? /deadline/i.test(busy?.reason ?? '')
          ? 'deadline'
          : 'plain'
        : 'estimate',
    fastRetry: kind === 'serverIsBusy' && selector.canFastRetry(target.index, !isPlainlyBusy(error)),
    suspect: kind === 'serverIsBusy' && isPlainlyBusy(error) && selector.isLeaderBusyAgain(target.index),
    idempotent: repeatable,
  };
}

/** Converts a region error to the `RegionError` that backoffs record and callers receive. */
export function regionErrorOf(
  region: Region,
  target: Target,
  kind: RegionErrorKind,
  error: errorpb.Error,
  redactKeys: RedactMode,
): RegionError {
  const text = error.message === '' ? (error.serverIsBusy?.reason ?? '') : error.message;
  const message = mayNameKeys.has(kind) ? redactText(text, redactKeys) : text;
  return new RegionError({ kind, message, regionId: region.id, storeId: target.replica.store.id });
}

/** Whether the store is busy and gives no estimated wait. */
export function isPlainlyBusy({ serverIsBusy }: errorpb.Error): boolean {
  return serverIsBusy !== undefined && serverIsBusy.estimatedWaitMs === 0;
}

/** Region errors whose messages may contain keys. The others mention only regions, peers and stores. */
const mayNameKeys: ReadonlySet<RegionErrorKind> = new Set(['keyNotInRegion', 'unknown']);

function leaderHint(region: Region, error: errorpb.Error): VerdictFacts['hint'] {
  const leader = error.notLeader?.leader;
  if (leader === undefined || leader.id === 0n) return 'none';
  const replica = region.replicas[region.indexOfPeer(leader.id)];
  if (replica === undefined) return 'unknownPeer';
  return replica.store.liveness === 'reachable' && !isEpochStale(replica) ? 'usable' : 'unreachable';
}
