import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient, EtcdClientOptions } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import type { EtcdCluster } from '@tikv-client/etcd-raft';
import { SeededRandom, SimulatedClock, systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import type { LinkPolicy, Transport } from '@tikv-client/transport';
import type { Cut, EtcdSetup, EtcdUnderTest } from './etcd-under-test.js';

const passing = { delayMs: 1 };

/** An in-process `etcd-raft` cluster. It runs on a simulated clock unless passwords have to be hashed. */
export class EmbeddedEtcd implements EtcdUnderTest {
  readonly clock: Clock;
  readonly network: MemoryNetwork;
  cluster!: EtcdCluster;
  /** The policy for packets between clients and members. If it is `undefined`, all are delivered. */
  link: LinkPolicy | undefined;
  readonly #simulated: SimulatedClock | undefined;
  readonly #random = new SeededRandom(7);
  readonly #clients: EtcdClient[] = [];

  private constructor(simulated: SimulatedClock | undefined) {
    this.#simulated = simulated;
    this.clock = simulated ?? systemClock;
    this.network = new MemoryNetwork({
      clock: this.clock,
      link: (from, to, bytes) => this.link?.(from, to, bytes) ?? passing,
    });
  }

  static async start({ members, withUsers }: EtcdSetup = { members: 1, withUsers: false }): Promise<EmbeddedEtcd> {
    const etcd = new EmbeddedEtcd(withUsers ? undefined : new SimulatedClock());
    const { clock, network: transport } = etcd;
    const options = { members, services: { bcryptCost: 4 } };
    etcd.cluster = await etcd.run(createEtcdCluster(options, { clock, transport, random: etcd.#random }));
    return etcd;
  }

  client(
    options: Partial<EtcdClientOptions> = {},
    host = 'client',
    through: (inner: Transport) => Transport = (inner) => inner,
  ): EtcdClient {
    const { clock, network } = this;
    const transport = through(network.from(host));
    const client = createEtcdClient(
      { endpoints: this.cluster.endpoints, ...options },
      { clock, transport, random: this.#random },
    );
    this.#clients.push(client);
    return client;
  }

  cutOff({ host, members = this.cluster.endpoints, oneWay }: Cut): void {
    const isCut = (client: string, member: string): boolean =>
      members.includes(member) && (host === undefined || client === host);
    this.link = (from, to) => (isCut(to, from) || (oneWay === undefined && isCut(from, to)) ? 'stall' : passing);
    this.network.wake();
  }

  heal(): void {
    this.link = undefined;
    this.network.wake();
  }

  breakConnections(host: string, member?: string): void {
    for (const endpoint of member === undefined ? this.cluster.endpoints : [member]) {
      this.network.breakConnections(host, endpoint);
    }
  }

  async run<T>(work: Promise<T>): Promise<T> {
    if (this.#simulated === undefined) return work;
    return (await this.#simulated.runUntil(work, { limitMs: 600_000 })) as T;
  }

  async close(): Promise<void> {
    for (const client of this.#clients) client.close();
    await this.run(this.cluster.close());
  }
}
