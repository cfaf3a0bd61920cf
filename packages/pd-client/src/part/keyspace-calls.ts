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
    idOf(id);
    // Every PD can load a keyspace by name.
    if (id === 0) return this.byName('DEFAULT', options);
    // Only the main branch has `LoadKeyspaceByID`, and it can list too. `WatchKeyspaces` would work before 7.5, but those
    // releases keep a watcher running for each call after the client has cancelled it.
    const [first] = await needsPd('7.5', 'looking a keyspace up by id', this.#list(id, 1, options));
    return first?.id === id ? first : undefined;
  }

  async list(startId = 0, limit = 0, options?: PdCallOptions): Promise<Keyspace[]> {
    idOf(startId);
    if (!Number.isInteger(limit) || limit < 0) throw InvalidArgumentError.of('limit', 'an integer', limit);
    return needsPd('7.5', 'listing keyspaces', this.#list(startId, limit, options));
  }

  async setState(id: number, state: KeyspaceState, options?: PdCallOptions): Promise<Keyspace> {
    const fields = { keyspace: idOf(id), state: stateNumber(state) };
    const response = this.#caller.call(keyspaceMethods.UpdateKeyspaceState, fields, options);
    return keyspaceOf((await needsPd('7.1', "changing a keyspace's state", response)).keyspace);
  }

  async #list(startId: number, limit: number, options: PdCallOptions | undefined): Promise<Keyspace[]> {
    const fields = { startKeyspace: { $case: 'startId' as const, startId }, limit };
    const { keyspaces } = await this.#caller.call(keyspaceMethods.GetAllKeyspaces, fields, options);
    return keyspaces.map(keyspaceOf);
  }
}

/** Names the required release in the error of a PD that lacks the RPC. */
async function needsPd<T>(version: string, action: string, call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (cause) {
    if (!(cause instanceof PdError) || cause.kind !== 'unimplemented') throw cause;
    const message = `${action} needs PD ${version} or newer`;
    throw new PdError({ kind: 'unimplemented', message, endpoint: cause.endpoint }, { cause });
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
