import { join } from 'node:path';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { Driver } from '../../runner/driver.js';
import { eventually } from '../../runner/eventually.js';

/** A library, by its file in `programs/etcd/etcd3-dependents/libraries`. */
interface Library {
  readonly name: string;
  /** The number of independent applications in the library's process. */
  readonly instances: number;
  /** The prefixes under which a healthy application keeps a key on a lease that it renews. */
  readonly leased?: (instance: number) => readonly string[];
  /** The same for leases that it renews so rarely that they are checked only after the last fault. */
  readonly longLeased?: (instance: number) => readonly string[];
}

const libraries: readonly Library[] = [
  {
    name: 'moleculer',
    // Its recovery is a race between lost leases and heartbeats, so one application proves little.
    instances: 10,
    leased: (instance) => ['left', 'right'].map((node) => `moleculer-app${instance}/discovery/beats/${node}/`),
    longLeased: (instance) => ['left', 'right'].map((node) => `moleculer-app${instance}/discovery/info/${node}`),
  },
  { name: 'keyv', instances: 1 },
  { name: 'rate-limiter-flexible', instances: 1 },
  { name: 'hkube', instances: 1, leased: () => ['/discovery/worker/only'] },
];

/** One application of a library that depends on `etcd3`. */
export class Dependent {
  readonly name: string;
  readonly #driver: Driver;
  readonly #instance: number;
  readonly #library: Library;
  #round = 0;

  constructor(library: Library, instance: number, driver: Driver) {
    this.name = library.instances === 1 ? library.name : `${library.name} ${instance + 1}`;
    this.#driver = driver;
    this.#instance = instance;
    this.#library = library;
  }

  /** `use` exercises the library's features once, on new keys, and checks the results. */
  async step(op: 'open' | 'use' | 'close'): Promise<void> {
    this.#round += 1;
    const { ok, error } = await this.#driver.send({ op, instance: this.#instance, round: this.#round });
    if (!ok) throw new Error(error);
  }

  /**
   * Resolves once the application renews its leases and works. A key alone would prove nothing, because a new leader
   * gives every lease its full TTL again, even one that its owner has abandoned.
   */
  async untilRecovered(observer: EtcdClient, isLastFault: boolean): Promise<void> {
    const { leased, longLeased } = this.#library;
    const prefixes = [leased, isLastFault ? longLeased : undefined].flatMap((list) => list?.(this.#instance) ?? []);
    await Promise.all(prefixes.map((prefix) => untilRenewed(observer, prefix)));
    await eventually('using it', () => this.step('use').then(() => true));
  }
}

/** Starts one process per library in `project`, and stops them after `use`. */
export async function withDependents<Result>(
  project: string,
  endpoints: readonly string[],
  use: (dependents: readonly Dependent[]) => Promise<Result>,
): Promise<Result> {
  const drivers: Driver[] = [];
  const dependents: Dependent[] = [];
  try {
    for (const library of libraries) {
      const args = [join(project, 'driver.mjs'), library.name, ...endpoints];
      const driver = await Driver.start({ command: process.execPath, args });
      drivers.push(driver);
      for (let instance = 0; instance < library.instances; instance += 1)
        dependents.push(new Dependent(library, instance, driver));
    }
    return await use(dependents);
  } finally {
    await Promise.all(drivers.map((driver) => driver.close()));
  }
}

async function untilRenewed(observer: EtcdClient, prefix: string): Promise<void> {
  let before: { readonly id: bigint; readonly remainingSeconds: number } | undefined;
  await eventually(`renewing the lease of ${prefix}`, async () => {
    const [key] = (await observer.range({ prefix })).kvs;
    if (key === undefined) throw new Error('the key does not exist');
    const now = await observer.leases.timeToLive(key.lease);
    const isRenewed = now.id === before?.id && now.remainingSeconds > before.remainingSeconds;
    before = now;
    return isRenewed;
  });
}
