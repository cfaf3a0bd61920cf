import { rmSync } from 'node:fs';
import { eventually } from '../../runner/eventually.js';
import { launch } from '../../runner/launch.js';
import type { ServerProcess } from '../../runner/launch.js';
import { outputOf } from '../../runner/run-cases.js';
import { argumentsOf } from '../etcd-servers.js';
import type { EtcdFlags, EtcdProgram } from '../etcd-servers.js';

export interface Product extends EtcdProgram {
  /** The program that has the subcommand `snapshot restore`. */
  readonly restorer: EtcdProgram['command'];
}

/** The flags that both a start and a restore take. */
type Identity = Readonly<Record<'name' | 'data-dir' | 'initial-advertise-peer-urls' | 'initial-cluster', string>>;

/** What an operator and a client can do on the machine of one member. */
export class Machine {
  readonly url: string;
  readonly identity: Identity;
  readonly #product: Product;
  #process: ServerProcess | undefined;

  constructor(product: Product, url: string, identity: Identity) {
    this.#product = product;
    this.url = url;
    this.identity = identity;
  }

  get dataDir(): string {
    return this.identity['data-dir'];
  }

  get isRunning(): boolean {
    return this.#process?.running ?? false;
  }

  /** Resolves when the member has opened its data, or has exited. */
  async start(flags: EtcdFlags = {}): Promise<void> {
    const all = {
      ...this.identity,
      'listen-peer-urls': this.identity['initial-advertise-peer-urls'],
      'listen-client-urls': this.url,
      'advertise-client-urls': this.url,
      ...flags,
    };
    const readyLine = /"msg":"(started|serving peer traffic)"/;
    const server = launch([...this.#product.command, ...argumentsOf(all)], { readyLine });
    this.#process = server;
    let isSettled = false;
    void Promise.allSettled([server.untilReady()]).then(() => (isSettled = true));
    await eventually(`${all.name} starts or exits`, () => Promise.resolve(isSettled));
  }

  async kill(): Promise<void> {
    await this.#process?.kill();
  }

  async wipe(): Promise<void> {
    await this.kill();
    rmSync(this.dataDir, { recursive: true, force: true });
  }

  async restore(file: string, flags: EtcdFlags = {}): Promise<void> {
    const [program, ...args] = this.#product.restorer;
    await outputOf(program, [...args, 'snapshot', 'restore', file, ...argumentsOf({ ...this.identity, ...flags })]);
  }

  /** Returns whether the write was acknowledged. */
  async put(key: string, value: string): Promise<boolean> {
    return (await this.call('kv/put', { key: btoa(key), value: btoa(value) })) !== undefined;
  }

  /** Reads all keys linearizably. Returns undefined if the member does not serve. */
  async read(): Promise<Map<string, string> | undefined> {
    const all = { key: btoa('\0'), range_end: btoa('\0') };
    const response = await this.call<{ kvs?: { key: string; value: string }[] }>('kv/range', all);
    return response && new Map(response.kvs?.map(({ key, value }) => [atob(key), atob(value)]));
  }

  /** Calls the JSON gateway. Returns undefined if the call fails. */
  async call<Body>(path: string, request: object = {}): Promise<Body | undefined> {
    const options = { method: 'POST', body: JSON.stringify(request), signal: AbortSignal.timeout(2_000) };
    try {
      const response = await fetch(`${this.url}/v3/${path}`, options);
      const body = (await response.json()) as Body;
      return response.ok ? body : undefined;
    } catch {
      return undefined;
    }
  }
}
