import { kvMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { decodeEntry, EtcdDatabase } from '@tikv-client/etcd-server/internal/snapshot';
import type { Random } from '@tikv-client/runtime';
import type { World } from '@tikv-client/simulator';
import { StatusCode } from '@tikv-client/transport';
import type { Change } from '@tikv-client/workloads';
import type { SnapshotPairs } from '../../../packages/etcd-tikv/src/snapshot/restored-rows.js';
import { bytesOf, compactedEnd, EtcdClient } from '../etcd/etcd-client.js';
import type { Access } from './access.js';
import { describeKey } from './check-history.js';
import type { OldRead } from './check-history.js';
import { retry } from './restorers.js';

const timeoutMs = 3000;
const keyCount = 24;

/** The etcd calls of the restore scenario. Each goes to a random front end, and is repeated until it has a response. */
export class RestoreClients {
  /** The revision of the latest acknowledged write. */
  acknowledged = 0;
  readonly #world: World;
  readonly #access: Access;
  readonly #endpoints: readonly string[];
  readonly #random: Random;
  #writes = 0;

  constructor(world: World, access: Access, endpoints: readonly string[]) {
    this.#world = world;
    this.#access = access;
    this.#endpoints = endpoints;
    this.#random = world.random.fork('clients');
  }

  /** Puts or deletes a random key. */
  async write(): Promise<void> {
    const key = bytesOf(`k${this.#random.below(keyCount)}`);
    const isDeletion = this.#random.below(3) === 0;
    const { header } = await this.#retry('a write', async (client, endpoint) =>
      isDeletion
        ? await client.call(endpoint, kvMethods.DeleteRange, { key }, timeoutMs)
        : await client.call(endpoint, kvMethods.Put, { key, value: bytesOf(`v${this.#writes++}`) }, timeoutMs),
    );
    this.acknowledged = Math.max(this.acknowledged, Number(header!.revision));
  }

  /** Reads all keys at a revision, where 0 is the current one. Returns `undefined` if it is compacted. */
  read(revision: number): Promise<OldRead | undefined> {
    return this.#retry('a read', (client, endpoint) =>
      readAll(client, endpoint, revision).catch((error: unknown) => {
        if (String(error).includes('compacted')) return undefined;
        throw error;
      }),
    );
  }

  /** Makes one attempt to read all keys without credentials. */
  probe(): Promise<OldRead | undefined> {
    return this.#once('anonymous', (client, endpoint) => readAll(client, endpoint, 0)).catch(() => undefined);
  }

  /** Watches the revisions `from` to `to`. Returns `undefined` if the first is compacted. */
  changes(from: number, to: number): Promise<Change[] | undefined> {
    return this.#retry('a watch', async (client, endpoint) => {
      const seen: Change[] = [];
      let onComplete!: (end: string) => void;
      const complete = new Promise<string>((resolve) => (onComplete = resolve));
      const watch = client.watch(endpoint, from, (changes) => {
        seen.push(...changes.filter(({ revision }) => revision <= to));
        if (changes.at(-1)!.revision >= to) onComplete('complete');
      });
      const late = this.#world.clock.sleep(timeoutMs).then(() => 'it stays silent');
      const end = await Promise.race([complete, watch.ended, late]);
      if (end !== 'complete' && end !== compactedEnd) throw new Error(end);
      return end === 'complete' ? seen : undefined;
    });
  }

  login(): Promise<void> {
    return this.#retry('a login', (client, endpoint) => this.#access.login(client, endpoint));
  }

  async snapshot(): Promise<{ readonly pairs: SnapshotPairs; readonly revision: number }> {
    const file = await retry(this.#world, 'a snapshot', () => this.#download());
    const database = await EtcdDatabase.open(async (at, length) => file.subarray(at, at + length));
    let revision = 0;
    for await (const pairs of database.pairs()) {
      for (const entry of pairs.map(decodeEntry)) if (entry.family === 'meta') revision = entry.status.revision;
    }
    return { pairs: () => database.pairs(), revision };
  }

  #download(): Promise<Buffer> {
    const { path, response } = maintenanceMethods.Snapshot;
    const channel = this.#access.transport('backup').open(this.#endpoint());
    const blobs: Uint8Array[] = [];
    return new Promise<Buffer>((resolve, reject) => {
      const stream = channel.stream(
        path,
        { deadline: this.#world.clock.monotonic() + 2 * timeoutMs },
        {
          onMessage: (message) => void blobs.push(response.decode(Uint8Array.from(message)).blob),
          onEnd: ({ code, message }) =>
            code === StatusCode.OK ? resolve(Buffer.concat(blobs)) : reject(new Error(message)),
        },
      );
      stream.send(new Uint8Array(0));
    }).finally(() => channel.close());
  }

  #retry<Result>(what: string, call: (client: EtcdClient, endpoint: string) => Promise<Result>): Promise<Result> {
    return retry(this.#world, what, () => this.#once('root', call));
  }

  /** Makes one attempt on a new connection, which has the latest token and inherits no reconnect backoff. */
  #once<Result>(user: string, call: (client: EtcdClient, endpoint: string) => Promise<Result>): Promise<Result> {
    const client = new EtcdClient(this.#access.transport('app', user), this.#world.clock);
    return call(client, this.#endpoint()).finally(() => client.close());
  }

  #endpoint(): string {
    return this.#endpoints[this.#random.below(this.#endpoints.length)]!;
  }
}

async function readAll(client: EtcdClient, endpoint: string, revision: number): Promise<OldRead> {
  const request = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), revision: BigInt(revision) };
  const { header, kvs, count } = await client.call(endpoint, kvMethods.Range, request, timeoutMs);
  return { revision: revision || Number(header!.revision), limit: 0, count: Number(count), keys: kvs.map(describeKey) };
}
