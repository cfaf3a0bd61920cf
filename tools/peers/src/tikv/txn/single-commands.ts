import { createKeyspaceCodec } from '@tikv-client/codec';
import type { KeyspaceCodec } from '@tikv-client/codec';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { Command } from '@tikv-client/kvproto';
import { createPdClient } from '@tikv-client/pd-client';
import type { PdClient } from '@tikv-client/pd-client';
import { createRegionCache } from '@tikv-client/region-cache';
import type { Region, RegionCache, Replica } from '@tikv-client/region-cache';
import { codecLoader, createRegionRequester, createRequestCodec } from '@tikv-client/region-request';
import type { RegionRequester, RequestCodec } from '@tikv-client/region-request';
import { createStoreRpc } from '@tikv-client/rpc';
import type { StoreRpc } from '@tikv-client/rpc';
import { silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import { createGrpcTransport } from '@tikv-client/transport';
import { contextFromJson, requestFromJson, responseToJson } from './protobuf-json.js';

/**
 * The request of any command that takes a context and may return a region error. A step names the command at run time.
 */
type AnyRequest = { context?: kvrpcpb.Context | undefined };
type AnyCommand = Command<AnyRequest, object>;

const attemptMs = 10_000;
const callMs = 20_000;

/** Sends single commands, bypassing the client's transaction logic. */
export class SingleCommands {
  readonly #pd: PdClient;
  readonly #rpc: StoreRpc;
  readonly #cache: RegionCache;
  readonly #codec: RequestCodec;
  readonly #requester: RegionRequester;
  readonly #apiVersion: kvrpcpb.APIVersion;
  readonly #places = new Map<string, { readonly region: Region; readonly replica: Replica }>();

  private constructor(pd: PdClient, apiVersion: kvrpcpb.APIVersion, keys: KeyspaceCodec) {
    const deps = { clock: systemClock, random: systemRandom, logger: silentLogger };
    this.#pd = pd;
    this.#apiVersion = apiVersion;
    this.#codec = createRequestCodec(keys);
    this.#rpc = createStoreRpc({}, { ...deps, transport: createGrpcTransport({ clock: systemClock }) });
    const probe = async (address: string): ReturnType<StoreRpc['liveness']> => this.#rpc.liveness(address);
    this.#cache = createRegionCache({}, { ...deps, loader: codecLoader(pd, keys), probe });
    this.#requester = createRegionRequester(
      { clusterId: pd.clusterId, apiVersion },
      { ...deps, cache: this.#cache, rpc: this.#rpc, codec: this.#codec },
    );
  }

  static async open(endpoints: readonly string[], apiVersion: 'v1' | 'v2'): Promise<SingleCommands> {
    const deps = { clock: systemClock, random: systemRandom, logger: silentLogger };
    const pd = await createPdClient({ endpoints }, { ...deps, transport: createGrpcTransport({ clock: systemClock }) });
    if (apiVersion === 'v1') {
      return new SingleCommands(pd, kvrpcpb.APIVersion.V1, createKeyspaceCodec({ apiVersion, mode: 'txn' }));
    }
    const keyspace = await pd.loadKeyspace('DEFAULT');
    const codec = createKeyspaceCodec({ apiVersion, mode: 'txn', keyspaceId: keyspace?.id });
    return new SingleCommands(pd, kvrpcpb.APIVersion.V2, codec);
  }

  close(): void {
    this.#cache.close();
    this.#rpc.close();
    this.#pd.close();
  }

  /** Saves the current location of a key's region, for commands that must go there even if the region changes. */
  async locate(key: Uint8Array, name: string, follower: boolean): Promise<void> {
    const known = this.#cache.tryLocate(key);
    if (known !== undefined) this.#cache.invalidate(known, 'other');
    const region = await this.#cache.locateKey(key, { deadline: systemClock.monotonic() + callMs });
    const replica = region.replicas[follower ? (region.leader + 1) % region.replicas.length : region.leader];
    if (replica === undefined) throw new Error(`region ${region.id} has no such replica`);
    this.#places.set(name, { region, replica });
  }

  /**
   * Sends one request and resolves to its reply, both as protobuf JSON. If `to` is a key, the request follows its
   * region and is retried until it is served. If `to` is a name, the request is sent once to the saved location, and a
   * region error is returned as the reply.
   */
  async send(name: string, json: object, context: object = {}, to: Uint8Array | string): Promise<object> {
    const command = (commands as unknown as Readonly<Record<string, AnyCommand | undefined>>)[
      rpcNames[name] ?? `Kv${name}`
    ];
    if (command === undefined) throw new Error(`unknown command ${name}`);
    const request = requestFromJson(command, name, json);
    const response =
      typeof to === 'string'
        ? await this.#sendTo(to, command, request, contextFromJson(context))
        : await this.#requester.send(
            command as never,
            request as never,
            { key: to, deadline: systemClock.monotonic() + callMs, context: given(contextFromJson(context)) },
            (answer: object) => answer,
          );
    return responseToJson(command, name, response);
  }

  async #sendTo(place: string, command: AnyCommand, request: AnyRequest, context: kvrpcpb.Context): Promise<object> {
    const at = this.#places.get(place);
    if (at === undefined) throw new Error(`no place ${place} was located`);
    const { region, replica } = at;
    const { keyspaceId } = this.#codec;
    const full: kvrpcpb.Context = {
      ...context,
      clusterId: this.#pd.clusterId,
      regionId: region.id,
      regionEpoch: region.epoch,
      peer: replica.peer,
      apiVersion: this.#apiVersion,
      keyspace: keyspaceId === undefined ? undefined : { $case: 'keyspaceId', keyspaceId },
    };
    const mapped = { ...this.#codec.mapRequest(command, request), context: full };
    const response = await new Promise<object>((resolve, reject) => {
      const deadline = systemClock.monotonic() + attemptMs;
      this.#rpc.send(replica.store.address, command, mapped, { deadline }, (error, answer) => {
        if (answer === undefined) reject(error ?? new Error('no answer'));
        else resolve(answer);
      });
    });
    return this.#codec.mapResponse(command, response);
  }
}

/** The commands whose RPC name is not `Kv` followed by the name of their messages. */
const rpcNames: Readonly<Record<string, string>> = {
  PessimisticRollback: 'KVPessimisticRollback',
  MvccGetByKey: 'MvccGetByKey',
  MvccGetByStartTs: 'MvccGetByStartTs',
  SplitRegion: 'SplitRegion',
};

/** The context fields that a step can set. The requester fills in the others. */
function given({ isolationLevel, resolvedLocks, committedLocks }: kvrpcpb.Context): Partial<kvrpcpb.Context> {
  return { isolationLevel, resolvedLocks, committedLocks };
}
