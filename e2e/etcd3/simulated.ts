import type { EventEmitter } from 'node:events';
import { Etcd3 } from '@tikv-client/etcd3';
import type { IOptions } from '@tikv-client/etcd3';
import { SeededRandom, silentLogger } from '@tikv-client/runtime';
import { afterEach, beforeEach } from 'vitest';
import { EmbeddedEtcd } from '../etcd/client/embedded-etcd.js';
import { until } from '../etcd/client/until.js';

/** Gives each test of the calling file a simulated cluster of three members. */
export function useSimulatedCluster() {
  let etcd: EmbeddedEtcd;
  let clients: Etcd3[] = [];
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (message: string) => void warnings.push(message) };
  beforeEach(async () => {
    warnings.length = 0;
    etcd = await EmbeddedEtcd.start({ members: 3, withUsers: false });
    clients = [];
  });
  afterEach(() => {
    for (const client of clients) client.close();
    return etcd.close();
  });
  return {
    etcd: () => etcd,
    /** Returns the clients' warnings that contain a text. */
    warnings: (text: string): string[] => warnings.filter((message) => message.includes(text)),
    /** Creates a client on the network host `host`. */
    connect: (host = 'client', options: Partial<IOptions> = {}): Etcd3 => {
      const { clock, network, cluster } = etcd;
      const deps = { clock, transport: network.from(host), random: new SeededRandom(3), logger };
      clients.push(new Etcd3({ hosts: [...cluster.endpoints], ...options }, deps));
      return clients.at(-1) as Etcd3;
    },
    run: <T>(work: PromiseLike<T>): Promise<T> => etcd.run(Promise.resolve(work)),
    pass: (ms: number): Promise<void> => etcd.run(etcd.clock.sleep(ms)),
    until: (condition: () => boolean): Promise<void> => etcd.run(until(etcd.clock, condition)),
  };
}

/** Returns an array that collects the first argument of each event with this name. */
export function collect<T = unknown>(emitter: EventEmitter, event: string): T[] {
  const seen: T[] = [];
  emitter.on(event, (value: T) => seen.push(value));
  return seen;
}
