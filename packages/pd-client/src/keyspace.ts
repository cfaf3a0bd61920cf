import { InvalidArgumentError, PdError } from '@tikv-client/errors';
import { keyspacepb } from '@tikv-client/kvproto';
import type { pdpb } from '@tikv-client/kvproto';

/** The state of a keyspace, as PD names it. Only an enabled keyspace may be read or written. */
export type KeyspaceState = 'ENABLED' | 'DISABLED' | 'ARCHIVED' | 'TOMBSTONE' | 'UNKNOWN';

/** A keyspace of an API v2 cluster. */
export interface Keyspace {
  /** The id that prefixes every key. It is below 2^24. */
  readonly id: number;
  readonly name: string;
  readonly state: KeyspaceState;
  readonly config: ReadonlyMap<string, string>;
}

const states: ReadonlyMap<number, KeyspaceState> = new Map([
  [keyspacepb.KeyspaceState.ENABLED, 'ENABLED'],
  [keyspacepb.KeyspaceState.DISABLED, 'DISABLED'],
  [keyspacepb.KeyspaceState.ARCHIVED, 'ARCHIVED'],
  [keyspacepb.KeyspaceState.TOMBSTONE, 'TOMBSTONE'],
]);
const maxKeyspaceId = 0xff_ff_ff;
/** The id that represents data outside any keyspace. */
const nullKeyspaceId = 0xffff_ffff;

/** Converts a state to its protobuf value. Throws `InvalidArgumentError` for one that cannot be requested. */
export function stateNumber(state: KeyspaceState): keyspacepb.KeyspaceState {
  const found = [...states].find(([, name]) => name === state)?.[0];
  if (found === undefined) throw InvalidArgumentError.of('state', `one of ${[...states.values()].join(', ')}`, state);
  return found as keyspacepb.KeyspaceState;
}

/** The scope of a keyspace, or by default of the data outside any keyspace. */
export function scopeOf(keyspaceId = nullKeyspaceId): pdpb.KeyspaceScope {
  return { keyspace: { $case: 'keyspaceId', keyspaceId } };
}

/**
 * Converts a keyspace in PD's response. Throws a `PdError` of kind `malformedResponse` if it is missing or has an API
 * v3 identity. Treating either as keyspace 0 would mix up data.
 */
export function keyspaceOf(meta: keyspacepb.KeyspaceMeta | undefined): Keyspace {
  if (meta === undefined) throw malformed('the response has no keyspace');
  const { keyspace, name, state, config } = meta;
  if (keyspace?.$case === 'keyspaceIdentity') throw malformed(`keyspace ${name} uses API v3, which is not supported`);
  // Protobuf omits the id 0 of `DEFAULT`.
  const id = keyspace?.id ?? 0;
  if (id > maxKeyspaceId) throw malformed(`keyspace ${name} has the id ${id}, which is more than ${maxKeyspaceId}`);
  return { id, name, state: states.get(state) ?? 'UNKNOWN', config };
}

function malformed(message: string): PdError {
  return new PdError({ kind: 'malformedResponse', message });
}
