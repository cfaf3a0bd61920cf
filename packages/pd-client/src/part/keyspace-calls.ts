import { InvalidArgumentError, PdError } from '@tikv-client/errors';
import { keyspaceMethods } from '@tikv-client/kvproto';
import { escapesFolder } from '../call/path-names.js';
import type { PdCaller } from '../call/pd-caller.js';
import { keyspaceOf, stateNumber } from '../keyspace.js';
import type { Keyspace, KeyspaceState } from '../keyspace.js';
import type { Keyspaces, PdCallOptions } from '../pd-client.js';

const maxId = 0xff_ff_ff;

/** Looks up the keyspaces of an API v2 cluster, and changes their states. */
export class KeyspaceCalls implements Keyspaces {
  readonly #caller: PdCaller;

  constructor(caller: PdCaller) {
    this.#caller = caller;
  }

  async byName(name: string, options?: PdCallOptions): Promise<Keyspace | undefined> {
    if (typeof name !== 'string') throw InvalidArgumentError.of('name', 'a string', name);
    // No keyspace has such a name, but PD would resolve `a/../b` to the keyspace `b`.
    if (escapesFolder(name)) return undefined;
    return ifKnown(this.#caller.call(keyspaceMethods.LoadKeyspace, { name }, options));
  }

  async byId(id: number, options?: PdCallOptions): Promise<Keyspace | undefined> {
    return ifKnown(this.#caller.call(keyspaceMethods.LoadKeyspaceByID, { keyspace: idOf(id) }, options));
  }

  async list(startId = 0, limit = 0, options?: PdCallOptions): Promise<Keyspace[]> {
    idOf(startId);
    if (!Number.isInteger(limit) || limit < 0) throw InvalidArgumentError.of('limit', 'an integer', limit);
    const fields = { startKeyspace: { $case: 'startId' as const, startId }, limit };
    const { keyspaces } = await this.#caller.call(keyspaceMethods.GetAllKeyspaces, fields, options);
    return keyspaces.map(keyspaceOf);
  }

  async setState(id: number, state: KeyspaceState, options?: PdCallOptions): Promise<Keyspace> {
    const fields = { keyspace: idOf(id), state: stateNumber(state) };
    const { keyspace } = await this.#caller.call(keyspaceMethods.UpdateKeyspaceState, fields, options);
    return keyspaceOf(keyspace);
  }
}

async function ifKnown(response: Promise<{ readonly keyspace: Parameters<typeof keyspaceOf>[0] }>) {
  try {
    return keyspaceOf((await response).keyspace);
  } catch (error) {
    if (error instanceof PdError && isUnknown(error)) return undefined;
    throw error;
  }
}

function isUnknown(error: PdError): boolean {
  return error.kind === 'entryNotFound' || error.message.includes('ErrKeyspaceNotFound');
}

function idOf(id: unknown): { readonly $case: 'id'; readonly id: number } {
  if (typeof id === 'number' && Number.isInteger(id) && id >= 0 && id <= maxId) return { $case: 'id', id };
  throw InvalidArgumentError.of('id', `an integer from 0 to ${maxId}`, id);
}
