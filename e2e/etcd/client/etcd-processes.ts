import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient, EtcdClientOptions } from '@tikv-client/etcd-client';
import { systemClock, systemRandom } from '@tikv-client/runtime';
import { createTcpProxy } from '@tikv-client/simulator';
import type { TcpProxy } from '@tikv-client/simulator';
import { createGrpcTransport } from '@tikv-client/transport';
import type { Transport } from '@tikv-client/transport';
import { MemberProcesses } from '../kill/member-processes.js';
import type { Cut, EtcdSetup, EtcdUnderTest } from './etcd-under-test.js';

/** The maximum number of client hosts in a test. */
const hosts = 4;

/** The proxies between one client's host and the members, by the members' addresses. */
type Links = ReadonlyMap<string, TcpProxy>;

/**
 * A cluster of real processes. Each client host reaches the members through proxies, which inject the network faults.
 */
export class EtcdProcesses implements EtcdUnderTest {
  readonly clock = systemClock;
  readonly #processes: MemberProcesses;
  readonly #spare: Links[];
  readonly #links = new Map<string, Links>();
  readonly #clients: EtcdClient[] = [];
  #cut: Cut | undefined;

  private constructor(processes: MemberProcesses, spare: Links[]) {
    this.#processes = processes;
    this.#spare = spare;
  }

  static async start(command: readonly string[], { members, withUsers }: EtcdSetup): Promise<EtcdProcesses> {
    // Front ends of `etcd-tikv` share one TiKV cluster, in which each test needs its own store.
    const isFrontEnd = command.some((word) => word.startsWith('--pd='));
    const flags = {
      ...(withUsers && { 'bcrypt-cost': '4' }),
      ...(isFrontEnd && { store: `test-${systemRandom.below(2 ** 32)}` }),
    };
    const processes = await MemberProcesses.start(command, members, flags);
    const { endpoints } = processes;
    const link = async (target: string): Promise<[string, TcpProxy]> => [target, await createTcpProxy({ target })];
    const spare = Array.from({ length: hosts }, async () => new Map(await Promise.all(endpoints.map(link))));
    return new EtcdProcesses(processes, await Promise.all(spare));
  }

  get cluster(): EtcdUnderTest['cluster'] {
    const processes = this.#processes;
    return {
      endpoints: processes.endpoints,
      members: processes.endpoints.map((_, place) => ({ name: String(place) })),
      killMember: (name) => processes.kill(Number(name)),
      startMember: (name) => processes.startAgain(Number(name)),
    };
  }

  client(
    options: Partial<EtcdClientOptions> = {},
    host = 'client',
    through: (inner: Transport) => Transport = (inner) => inner,
  ): EtcdClient {
    let links = this.#links.get(host);
    if (links === undefined) {
      links = this.#spare.pop();
      if (links === undefined) throw new Error(`no proxies are left for the host ${host}`);
      this.#links.set(host, links);
      this.#apply();
    }
    const grpc = createGrpcTransport();
    const proxied: Transport = { open: (address, channel) => grpc.open(links.get(address)!.address, channel) };
    const client = createEtcdClient(
      { endpoints: this.#processes.endpoints, ...options },
      { transport: through(proxied) },
    );
    this.#clients.push(client);
    return client;
  }

  cutOff(cut: Cut): void {
    this.#cut = cut;
    this.#apply();
  }

  heal(): void {
    this.#cut = undefined;
    this.#apply();
  }

  breakConnections(host: string, member?: string): void {
    for (const [endpoint, proxy] of this.#links.get(host) ?? []) {
      if (member === undefined || member === endpoint) proxy.reset();
    }
  }

  run<T>(work: Promise<T>): Promise<T> {
    return work;
  }

  async close(): Promise<void> {
    for (const client of this.#clients) client.close();
    const links = [...this.#links.values(), ...this.#spare].flatMap((one) => [...one.values()]);
    await Promise.all(links.map((proxy) => proxy.close()));
    await this.#processes.stop();
  }

  #apply(): void {
    const cut = this.#cut;
    for (const [host, links] of this.#links) {
      for (const [endpoint, proxy] of links) {
        const isCut =
          cut !== undefined &&
          (cut.host === undefined || cut.host === host) &&
          (cut.members === undefined || cut.members.includes(endpoint));
        // The mode takes effect immediately. Only opening or closing a port is asynchronous.
        const direction = cut?.oneWay === undefined ? 'both' : 'toClient';
        void proxy.setMode(isCut ? { kind: 'stall', direction } : { kind: 'pass' });
      }
    }
  }
}
