import { HistoryRecorder } from '@tikv-client/checkers';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient, EtcdClientDeps } from '@tikv-client/etcd-client';
import type { Clock, SeededRandom } from '@tikv-client/runtime';
import { checkWatches, codeOf, randomRegisterCall, RevisionedRegisters } from '@tikv-client/workloads';
import type { Invariant, RunLimits, RunStatistics } from '@tikv-client/workloads';
import { runWorkers, undeterminedCode } from '@tikv-client/workloads/internal';
import { LockedCounter } from './locked-counter.js';
import { registerCalls } from './register-calls.js';
import { WatchRecorder } from './watch-recorder.js';

export interface EtcdWorkloadOptions {
  readonly endpoints: readonly string[];
  readonly clock: Clock;
  readonly random: SeededRandom;
  readonly signal: AbortSignal;
  /** Each client's pause between calls, in milliseconds. */
  readonly pauseMs: number;
  /** @default gRPC */
  readonly transport?: EtcdClientDeps['transport'];
}

const registers = Array.from({ length: 8 }, (_, at) => `register/${at}`);
const sessions = 12;
const holders = 4;
const watchers = 2;

/**
 * A workload of concurrent registers, a counter protected by a lock, and watches of both. Every register must be
 * linearizable, every watch must deliver each change once and in order, and the lock must be mutually exclusive.
 */
export class EtcdWorkload {
  readonly #options: EtcdWorkloadOptions;
  readonly #clients: EtcdClient[];
  readonly #registers: RevisionedRegisters;
  readonly #counter = new LockedCounter('counter');
  readonly #watches: WatchRecorder[] = [];

  constructor(options: EtcdWorkloadOptions) {
    const { endpoints, clock, random, transport } = options;
    this.#options = options;
    // Each session has a separate client, so that they fail over independently.
    this.#clients = Array.from({ length: sessions + holders }, () => {
      return createEtcdClient({ endpoints, timeoutMs: 5_000 }, { clock, random, transport });
    });
    const time = (): number => clock.monotonic();
    // Every error except an undetermined outcome means that the call was rejected or never sent.
    const isRejection = (error: unknown): boolean => codeOf(error) !== undeterminedCode;
    this.#registers = new RevisionedRegisters({ time, recorder: new HistoryRecorder({ time }), isRejection });
  }

  /** Starts the watches. */
  async load(): Promise<void> {
    const { revision } = await this.#clients[0]!.put('begin', 'now');
    for (const client of this.#clients.slice(0, watchers)) {
      this.#watches.push(await WatchRecorder.open(client, revision + 1n));
    }
  }

  async run(limits: RunLimits, statistics: RunStatistics): Promise<void> {
    const { clock, random, signal, pauseMs } = this.#options;
    let written = 0;
    const histories = this.#clients.map((_, at) => this.#registers.session(`s${at}`));
    await runWorkers(this.#clients, { ...limits, signal }, { clock, statistics }, (client, at) => {
      if (at >= sessions) return { kind: 'lock', work: () => this.#counter.increment(client), pauseMs };
      const call = randomRegisterCall(random, registers, `v${written++}`);
      const work = async (): Promise<void> => {
        await histories[at]!(call, registerCalls(client));
      };
      return { kind: call.kind, work, pauseMs };
    });
  }

  async verify(): Promise<Invariant[]> {
    const client = this.#clients.at(-1)!;
    const { revision } = await client.put('end', 'now');
    const history = await WatchRecorder.read(client, this.#watches[0]!.from, revision);
    const seen = await Promise.all(this.#watches.map((watch) => watch.until(revision)));
    return [
      ...this.#registers.check(history.filter(({ key }) => registers.includes(key))),
      checkWatches(history, seen),
      await this.#counter.check(client),
    ];
  }

  close(): void {
    for (const client of this.#clients) client.close();
  }
}
