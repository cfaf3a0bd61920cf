import { InvalidArgumentError, describeValue, isRecord } from '@tikv-client/errors';
import type { SendOptions } from '@tikv-client/region-request';
import type { ReplicaChoice, SnapshotOptions } from './snapshot-options.js';

/** The options that select a request's replica. */
export type ReplicaRoute = Required<Pick<SendOptions, 'replicaRead' | 'staleRead' | 'matchLabels' | 'busyThresholdMs'>>;

/** Selects the replicas for one snapshot's requests. */
export class ReplicaRoutes {
  readonly #usual: ReplicaRoute;
  readonly #stale: ReplicaRoute | undefined;
  readonly #adjuster: SnapshotOptions['replicaReadAdjuster'];

  constructor(options: SnapshotOptions) {
    this.#usual = routeOf(options);
    this.#stale =
      options.staleRead === true
        ? { ...this.#usual, replicaRead: undefined, busyThresholdMs: undefined, staleRead: true }
        : undefined;
    this.#adjuster = options.staleRead === true ? undefined : options.replicaReadAdjuster;
  }

  /**
   * The route of a get or batch get. `locked` means that it has encountered a lock, so a stale read must go to the
   * leader.
   */
  ofKeys(keys: number, locked: boolean): ReplicaRoute {
    const adjusted = this.#adjuster?.(keys);
    if (adjusted === undefined) return this.ofRange(locked);
    if (!isRecord(adjusted)) {
      const limit = 'a function that returns replicaRead, matchLabels and busyThresholdMs, or undefined';
      throw new InvalidArgumentError(
        'replicaReadAdjuster',
        limit,
        `a function that returns ${describeValue(adjusted)}`,
      );
    }
    checkReplicaChoice(adjusted, 'replicaReadAdjuster().');
    return routeOf(adjusted);
  }

  ofRange(locked: boolean): ReplicaRoute {
    if (this.#stale === undefined) return this.#usual;
    return locked ? leaderRoute : this.#stale;
  }
}

const replicas: readonly unknown[] = ['leader', 'follower', 'mixed', 'learner', 'preferLeader'];
const maxUint32 = 2 ** 32 - 1;

/** Validates a replica choice. `owner` is the prefix of option names in errors. */
export function checkReplicaChoice(choice: ReplicaChoice, owner = ''): void {
  const { replicaRead = 'leader', matchLabels = {}, busyThresholdMs = 1 } = choice;
  if (!replicas.includes(replicaRead)) {
    throw InvalidArgumentError.of(`${owner}replicaRead`, `one of ${replicas.join(', ')}`, replicaRead);
  }
  if (!isRecord(matchLabels)) throw InvalidArgumentError.of(`${owner}matchLabels`, 'an object', matchLabels);
  if (!Number.isInteger(busyThresholdMs) || busyThresholdMs < 1 || busyThresholdMs > maxUint32) {
    const limit = `an integer from 1 to ${maxUint32}`;
    throw InvalidArgumentError.of(`${owner}busyThresholdMs`, limit, busyThresholdMs);
  }
}

const leaderRoute: ReplicaRoute = {
  replicaRead: undefined,
  staleRead: undefined,
  matchLabels: undefined,
  busyThresholdMs: undefined,
};

function routeOf({ replicaRead, matchLabels, busyThresholdMs }: ReplicaChoice): ReplicaRoute {
  if (replicaRead === undefined && matchLabels === undefined && busyThresholdMs === undefined) return leaderRoute;
  return {
    replicaRead,
    staleRead: undefined,
    busyThresholdMs,
    matchLabels:
      matchLabels === undefined ? undefined : Object.entries(matchLabels).map(([key, value]) => ({ key, value })),
  };
}
