import { InvalidArgumentError, isRecord } from '@tikv-client/errors';
import type { SendOptions } from '@tikv-client/region-request';
import type { RawReadOptions } from './raw-types.js';

/** The options that select the replica for a read. */
export type RawRoute = Required<Pick<SendOptions, 'replicaRead' | 'matchLabels'>>;

const toLeader: RawRoute = { replicaRead: undefined, matchLabels: undefined };
const kinds: ReadonlySet<unknown> = new Set(['leader', 'follower', 'mixed', 'learner', 'preferLeader']);

/** Validates the replica options of a read. Throws `InvalidArgumentError`. */
export function toRoute(options: RawReadOptions | undefined): RawRoute {
  const replicaRead = options?.replicaRead;
  const labels: unknown = options?.matchLabels;
  if (replicaRead === undefined && labels === undefined) return toLeader;
  if (replicaRead !== undefined && !kinds.has(replicaRead)) {
    throw InvalidArgumentError.of('replicaRead', `one of ${[...kinds].join(', ')}`, replicaRead);
  }
  if (labels === undefined) return { replicaRead, matchLabels: undefined };
  if (!isRecord(labels)) throw InvalidArgumentError.of('matchLabels', 'an object of names and values', labels);
  const matchLabels = Object.entries(labels).map(([key, value]: [string, unknown]) => {
    if (typeof value !== 'string') throw InvalidArgumentError.of(`matchLabels.${key}`, 'a string', value);
    return { key, value };
  });
  return { replicaRead, matchLabels };
}
