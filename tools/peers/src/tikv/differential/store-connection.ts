import { encodeBytes } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { metapb } from '@tikv-client/kvproto';
import { createPdClient } from '@tikv-client/pd-client';
import type { PdClient } from '@tikv-client/pd-client';
import { createStoreRpc } from '@tikv-client/rpc';
import { silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import { createGrpcTransport } from '@tikv-client/transport';
import { eventually } from '../../runner/eventually.js';
import type { ApiVersion } from '../peers.js';
import { step } from './history.js';
import type { History, Step } from './history.js';

type Mode = History['mode'];

const requestTimeoutMs = 60_000;

/**
 * The key prefix of a run. Under API v2 it is a keyspace. Under API v1 it lies above the earlier runs' keys, so that an
 * unbounded range finds none of them. All prefixes of a mode from run 1 on are in one region.
 */
export function prefixOf(api: ApiVersion, mode: Mode, run: number): Uint8Array {
  const prefix = Buffer.alloc(4, api === 'v2' ? { raw: 'r', txn: 'x' }[mode] : 'z');
  prefix.writeUIntBE(run, 1, 3);
  return prefix;
}

/** Sends single requests to a cluster with one store, without retries or checks. */
export class StoreConnection {
  readonly #pd: PdClient;
  readonly #api: ApiVersion;
  readonly #rpc = createStoreRpc();
  readonly #contexts = new Map<Mode, Partial<kvrpcpb.Context>>();
  #store: metapb.Store | undefined;

  private constructor(pd: PdClient, api: ApiVersion) {
    this.#pd = pd;
    this.#api = api;
  }

  /** Resolves when the store accepts writes. Run 1 is reserved for that check. */
  static async open(endpoints: readonly string[], api: ApiVersion): Promise<StoreConnection> {
    const deps = { clock: systemClock, random: systemRandom, logger: silentLogger };
    const pd = await createPdClient({ endpoints }, { ...deps, transport: createGrpcTransport() });
    const connection = new StoreConnection(pd, api);
    try {
      await eventually('the store accepts writes', () => connection.locate());
      return connection;
    } catch (error) {
      connection.close();
      throw error;
    }
  }

  /** The version that the store has reported to PD. */
  get version(): string {
    return this.#store?.version ?? '';
  }

  timestamp(): Promise<bigint> {
    return this.#pd.getTimestamp();
  }

  /** Resolves to the response, and rejects if the RPC fails. */
  send(mode: Mode, { command, request }: Step): Promise<object> {
    const context = { ...request.context, ...this.#contexts.get(mode) };
    const full = command.request.fromPartial({ ...request, context });
    return new Promise((resolve, reject) => {
      const deadline = systemClock.monotonic() + requestTimeoutMs;
      this.#rpc.send(this.#store?.address ?? '', command, full, { deadline }, (error, response) => {
        if (response === undefined) reject(error ?? new Error('no response'));
        else resolve(response);
      });
    });
  }

  close(): void {
    this.#rpc.close();
    this.#pd.close();
  }

  /** Finds the regions, and returns whether they accept writes. A new leader first synchronizes its `max_ts` with PD. */
  async locate(): Promise<boolean> {
    for (const mode of ['raw', 'txn'] as const) {
      const key = prefixOf(this.#api, mode, 1);
      const { meta: region, leader } = (await this.#pd.getRegion(encodeBytes(key))) ?? {};
      if (region === undefined || leader === undefined) return false;
      this.#store = await this.#pd.getStore(leader.storeId);
      const apiVersion = this.#api === 'v2' ? kvrpcpb.APIVersion.V2 : kvrpcpb.APIVersion.V1;
      this.#contexts.set(mode, { regionId: region.id, regionEpoch: region.regionEpoch, peer: leader, apiVersion });
      const prewrite = { mutations: [{ key }], primaryLock: key, startVersion: await this.timestamp(), tryOnePc: true };
      const probe = mode === 'raw' ? step('RawDelete', { key }) : step('KvPrewrite', prewrite);
      const { regionError } = (await this.send(mode, probe)) as { regionError?: unknown };
      if (regionError !== undefined) return false;
    }
    return this.#keepsLocksInMemory();
  }

  /** A new store persists pessimistic locks until PD has told it the cluster's version. Only those in memory survive this. */
  async #keepsLocksInMemory(): Promise<boolean> {
    const startKey = prefixOf(this.#api, 'txn', 1);
    const key = Buffer.concat([startKey, Buffer.from('lock')]);
    const [owner, rival] = [await this.timestamp(), await this.timestamp()];
    const lock = async (startVersion: bigint): Promise<kvrpcpb.PessimisticLockResponse> => {
      const mutations = [{ op: kvrpcpb.Op.PessimisticLock, key }];
      const request = { mutations, primaryLock: key, startVersion, forUpdateTs: startVersion, waitTimeout: -1n };
      return (await this.send('txn', step('KvPessimisticLock', request))) as kvrpcpb.PessimisticLockResponse;
    };
    await lock(owner);
    await this.send('txn', step('KvDeleteRange', { startKey, endKey: prefixOf(this.#api, 'txn', 2) }));
    // `MvccGetByKey` cannot show the lock: on 8.5 it fails if a raw key of API v1 follows the key.
    const { errors } = await lock(rival);
    for (const startVersion of [owner, rival]) {
      await this.send('txn', step('KVPessimisticRollback', { startVersion, forUpdateTs: startVersion, keys: [key] }));
    }
    return errors[0]?.locked?.lockVersion === owner;
  }
}
