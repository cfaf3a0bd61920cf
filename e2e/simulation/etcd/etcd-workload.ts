import { HistoryRecorder } from '@tikv-client/checkers';
import type { Clock, SeededRandom } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';
import { checkWatches, randomRegisterCall, RevisionedRegisters } from '@tikv-client/workloads';
import type { Change, Invariant, RevisionedCall } from '@tikv-client/workloads';
import { BrokenHistory, demandKept } from '../broken-history.js';
import { EtcdClient } from './etcd-client.js';
import { historyOf } from './etcd-history.js';
import type { EtcdHistory } from './etcd-history.js';
import { judgeLeases } from './judge-leases.js';
import type { LeasedKey } from './judge-leases.js';

/** Where a client runs. */
export interface ClientPlace {
  /** Tells its values from those of others. */
  readonly name: string;
  readonly transport: Transport;
  readonly clock: Clock;
}

export interface EtcdWorkloadOptions {
  /** `host:port` of every member that clients know of. May change while the workload runs. */
  readonly endpoints: readonly string[];
  /** The time by which answers are judged. */
  readonly clock: Clock;
  readonly random: SeededRandom;
  /** How much faster than it should a member's clock runs at most. @default 0 */
  readonly clockDrift?: number | undefined;
  /** Leases are held, and begun anew, for so long. */
  readonly holdForMs: number;
  readonly onOperation: (what: string, answered: boolean) => void;
}

/** What a scenario adds to the final checks. */
export interface FurtherChecks {
  /** The oldest revision that members still have. The changes before it are those that the watches saw. @default 1 */
  readonly oldestRevision?: number | undefined;
  /** Checks more invariants against the list of all changes. */
  readonly check?: ((truth: readonly Change[]) => readonly Invariant[]) | undefined;
}

const keys = ['a', 'b', 'c', 'd'];
const leaseSeconds = 3;

/** What clients do to an etcd cluster while it is disturbed, and whether its answers fit together. */
export class EtcdWorkload {
  readonly #options: EtcdWorkloadOptions;
  readonly #registers: RevisionedRegisters;
  readonly #leased: LeasedKey[] = [];
  readonly #watched: Change[][] = [];
  readonly #begun: number;
  #isOver = false;
  #seen: EtcdHistory | undefined;

  constructor(options: EtcdWorkloadOptions) {
    this.#options = options;
    const time = (): number => options.clock.monotonic();
    this.#begun = time();
    this.#registers = new RevisionedRegisters({ time, recorder: new HistoryRecorder({ time }) });
  }

  /** The latest revision that every watch has seen. */
  get watchedRevision(): number {
    return Math.min(...this.#watched.map((seen) => seen.at(-1)?.revision ?? 1));
  }

  /** Reads and writes a few keys, through any member. */
  async session(place: ClientPlace, operations: number, pauseMs: number): Promise<void> {
    const { name, clock } = place;
    const random = this.#options.random.fork(name);
    const client = new EtcdClient(place.transport, clock);
    const history = this.#registers.session(name);
    for (let number = 0; number < operations; number += 1) {
      await clock.sleep(random.below(pauseMs));
      const member = this.#options.endpoints[random.below(this.#options.endpoints.length)]!;
      const call = randomRegisterCall(random, keys, `${name}-${number}`);
      const began = clock.monotonic();
      // Nobody knows what became of a call that fails.
      const made = await history(call, client.registers(member, 500 + random.below(3_000))).catch(() => undefined);
      this.#options.onOperation(
        `${name} ${call.kind} ${call.key} ${call.value} at ${member}: ${made === undefined ? 'unknown' : answerOf(made)}, ${clock.monotonic() - began} ms`,
        made !== undefined,
      );
    }
    client.close();
  }

  /** Keeps a key with a lease for a while, again and again. */
  async hold(place: ClientPlace): Promise<void> {
    const { name, clock } = place;
    const random = this.#options.random.fork(name);
    const client = new EtcdClient(place.transport, clock);
    const member = (): string => this.#options.endpoints[random.below(this.#options.endpoints.length)]!;
    const { clockDrift = 0, holdForMs } = this.#options;
    for (let round = 0; clock.monotonic() < this.#begun + holdForMs; round += 1) {
      try {
        const value = `${name}-${round}`;
        const key = `lease/${value}`;
        let renewed = clock.monotonic();
        const lease = await client.grant(member(), leaseSeconds, 2_000);
        await client.put(member(), key, value, lease, 2_000);
        for (let number = 0; number < 8; number += 1) {
          await clock.sleep(800);
          const sent = clock.monotonic();
          if (await client.renew(member(), lease, 600).catch(() => false)) renewed = sent;
        }
        this.#leased.push({ key, value, until: renewed + (1_000 * leaseSeconds) / (1 + clockDrift) });
      } catch {
        await clock.sleep(500);
      }
    }
    client.close();
  }

  /** Watches everything from the beginning, on whichever member answers, and goes on after the last change it has seen. */
  async watch(place: ClientPlace): Promise<Change[]> {
    const { name, clock } = place;
    const random = this.#options.random.fork(name);
    const client = new EtcdClient(place.transport, clock);
    const seen: Change[] = [];
    this.#watched.push(seen);
    while (!this.#isOver) {
      const from = (seen.at(-1)?.revision ?? 1) + 1;
      const watch = client.watch(
        this.#options.endpoints[random.below(this.#options.endpoints.length)]!,
        from,
        (changes) => seen.push(...changes),
      );
      await Promise.race([watch.ended, clock.sleep(2_000 + random.below(6_000))]);
      watch.stop();
      await clock.sleep(50);
    }
    client.close();
    return seen;
  }

  /**
   * To be called when the cluster is whole again and all sessions have ended. `endpoints` are those of its present members. Ends the
   * watches and resolves with the number of changes.
   * @throws BrokenHistory
   */
  async judge(
    place: ClientPlace,
    endpoints: readonly string[],
    watches: readonly Promise<readonly Change[]>[],
    { oldestRevision = 1, check }: FurtherChecks = {},
  ): Promise<number> {
    const { clock } = this.#options;
    const client = new EtcdClient(place.transport, clock);
    const newest = (): Promise<number> => this.#insist(() => client.revision(endpoints[0]!, 5_000));
    await newest();
    // Until no lease is left, so that nothing changes any more by itself.
    await clock.sleep(20_000);
    const revision = await newest();
    const [kept = [], ...others] = await Promise.all(
      endpoints.map((member) => this.#history(client, member, oldestRevision, revision)),
    );
    const truth = [...(this.#watched[0] ?? []).filter((change) => change.revision < oldestRevision), ...kept];
    this.#isOver = true;
    client.close();
    const { calls } = this.#registers;
    this.#seen = historyOf(calls, truth);
    const members = checkWatches(kept, others);
    demandKept([
      { ...members, name: 'members have one history' },
      checkWatches(truth, await Promise.all(watches), { partly: true }),
      ...this.#registers.check(truth.filter(({ key }) => keys.includes(key))),
      judgeLeases(truth, calls, this.#leased),
      ...(check?.(truth) ?? []),
    ]);
    return truth.length;
  }

  /** What the sessions saw, once it has been judged. */
  get history(): EtcdHistory | undefined {
    return this.#seen;
  }

  /** The changes of the revisions `first` to `last`, as one member tells them. */
  async #history(client: EtcdClient, member: string, first: number, last: number): Promise<readonly Change[]> {
    const { clock } = this.#options;
    for (let rounds = 0; ;) {
      const changes: Change[] = [];
      const watch = client.watch(member, first, (some) => changes.push(...some));
      for (let waited = 0; waited < 100 && (changes.at(-1)?.revision ?? 1) < last; waited += 1) await clock.sleep(100);
      watch.stop();
      if ((changes.at(-1)?.revision ?? 1) >= last) return changes;
      if (++rounds > 20) throw new BrokenHistory(`${member} never tells its history up to ${last}`);
    }
  }

  async #insist<T>(call: () => Promise<T>): Promise<T> {
    for (let attempt = 0; ; attempt += 1) {
      try {
        return await call();
      } catch (error) {
        if (attempt > 20) throw new BrokenHistory('the cluster does not answer after all is healed', { cause: error });
        await this.#options.clock.sleep(500);
      }
    }
  }
}

function answerOf({ kind, answer }: RevisionedCall): string {
  if (answer === undefined) return 'unknown';
  const { revision, changed, found } = answer;
  const more = kind === 'get' ? ` ${found ?? 'nothing'}` : changed === false ? ' unchanged' : '';
  return `revision ${revision}${more}`;
}
