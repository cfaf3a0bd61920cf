import { encodeBytes, keyspaceEnd, keyspacePrefix } from '@tikv-client/codec';
import { releases } from '../../version/release.js';
import type { Release } from '../../version/release.js';
import { PdStateError } from './pd-error.js';

export const keyspaceStates = ['ENABLED', 'DISABLED', 'ARCHIVED', 'TOMBSTONE'] as const;
export type KeyspaceStateName = (typeof keyspaceStates)[number];

/** Times are Unix seconds. */
export interface KeyspaceRecord {
  readonly id: number;
  readonly name: string;
  readonly state: KeyspaceStateName;
  readonly createdAt: bigint;
  readonly stateChangedAt: bigint;
  readonly config: Readonly<Record<string, string>>;
}

export const defaultKeyspaceId = 0;
const maxKeyspaceId = 0xff_ff_ff;
const defaultKeyspaceName = 'DEFAULT';
const namePattern = /^[-A-Za-z0-9_]{1,20}$/;

/** Allowed changes of a keyspace's state. Setting the current state again is always allowed. */
const stateTransitions: Readonly<Record<KeyspaceStateName, readonly KeyspaceStateName[]>> = {
  ENABLED: ['DISABLED'],
  DISABLED: ['ENABLED', 'ARCHIVED'],
  ARCHIVED: ['TOMBSTONE'],
  TOMBSTONE: [],
};

/** The encoded keys at which PD splits regions for a keyspace. */
export function keyspaceBoundaries(id: number, release: Release): Uint8Array[] {
  return release.keyspaceSplits.flatMap((mode) => {
    const prefix = keyspacePrefix(mode, id);
    return [encodeBytes(prefix), encodeBytes(keyspaceEnd(prefix))];
  });
}

/** The keyspaces of the cluster. DEFAULT (id 0) always exists. */
export class KeyspaceTable {
  readonly #byId = new Map<number, KeyspaceRecord>();
  readonly #release: Release;
  #nextId = 1;
  #changes = 0;

  /** `now`: Unix seconds. */
  constructor(now: bigint, release: Release = releases.main) {
    this.#release = release;
    this.#byId.set(defaultKeyspaceId, {
      id: defaultKeyspaceId,
      name: defaultKeyspaceName,
      state: 'ENABLED',
      createdAt: now,
      stateChangedAt: now,
      config: release.hasRegionBoundType ? { region_bound_type: 'txn' } : {},
    });
  }

  /** How many times a keyspace has been created or changed. */
  get changes(): number {
    return this.#changes;
  }

  /** Throws a `PdStateError` for a bad or taken name. */
  create(name: string, config: Readonly<Record<string, string>>, now: bigint): KeyspaceRecord {
    if (!namePattern.test(name)) {
      throw new PdStateError('', `illegal keyspace name ${name}, should contain only alphanumerical and underline`);
    }
    if (name === defaultKeyspaceName) {
      throw new PdStateError('', `illegal keyspace name ${name}, collides with a protected keyspace name`);
    }
    if (this.#find(name) !== undefined) {
      throw this.#error('ErrKeyspaceExists', 'keyspace already exists');
    }
    if (this.#nextId > maxKeyspaceId) {
      throw new PdStateError('', `no keyspace id below ${maxKeyspaceId} is left`);
    }
    const record: KeyspaceRecord = {
      id: this.#nextId,
      name,
      state: 'ENABLED',
      createdAt: now,
      stateChangedAt: now,
      config: { ...config },
    };
    this.#nextId += 1;
    return this.#save(record);
  }

  byName(name: string): KeyspaceRecord {
    const found = this.#find(name);
    if (found === undefined) {
      throw this.#error('ErrKeyspaceNotFound', 'keyspace does not exist');
    }
    return found;
  }

  byId(id: number): KeyspaceRecord {
    const found = this.#byId.get(id);
    if (found === undefined) {
      throw this.#error('ErrKeyspaceNotFound', 'keyspace does not exist');
    }
    return found;
  }

  /** Keyspaces from `startId` on, in id order. A `limit` of 0 means all. */
  list(startId: number, limit: number): KeyspaceRecord[] {
    const found = [...this.#byId.values()].filter((keyspace) => keyspace.id >= startId).sort((a, b) => a.id - b.id);
    return limit > 0 ? found.slice(0, limit) : found;
  }

  setState(id: number, state: KeyspaceStateName, now: bigint): KeyspaceRecord {
    const keyspace = this.byId(id);
    if (id === defaultKeyspaceId) {
      throw this.#error('ErrModifyDefaultKeyspace', "cannot modify default keyspace's state");
    }
    if (keyspace.state === state) {
      return keyspace;
    }
    if (!stateTransitions[keyspace.state].includes(state)) {
      throw new PdStateError('', `cannot change keyspace state from ${keyspace.state} to ${state}`);
    }
    return this.#save({ ...keyspace, state, stateChangedAt: now });
  }

  /** Sets the given items; `null` deletes one. */
  patchConfig(id: number, patch: Readonly<Record<string, string | null>>): KeyspaceRecord {
    const keyspace = this.byId(id);
    const merged = Object.entries({ ...keyspace.config, ...patch });
    const config = merged.filter((item): item is [string, string] => item[1] !== null);
    return this.#save({ ...keyspace, config: Object.fromEntries(config) });
  }

  #error(code: string, text: string): PdStateError {
    return new PdStateError(`keyspace:${code}`, text, this.#release.hasKeyspaceErrorCodes);
  }

  #save(keyspace: KeyspaceRecord): KeyspaceRecord {
    this.#changes += 1;
    this.#byId.set(keyspace.id, keyspace);
    return keyspace;
  }

  #find(name: string): KeyspaceRecord | undefined {
    for (const keyspace of this.#byId.values()) {
      if (keyspace.name === name) {
        return keyspace;
      }
    }
    return undefined;
  }
}
