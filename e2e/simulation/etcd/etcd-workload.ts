import { HistoryRecorder } from '@tikv-client/checkers';
import type { Clock, SeededRandom } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';
import { checkWatches, randomRegisterCall, RevisionedRegisters } from '@tikv-client/workloads';
import type { Change, Invariant, RevisionedCall } from '@tikv-client/workloads';
import { BrokenHistory, assertInvariants } from '../broken-history.js';
import { EtcdClient } from './etcd-client.js';
import { historyOf } from './etcd-history.js';
import type { EtcdHistory } from './etcd-history.js';
import { judgeLeases } from './judge-leases.js';
import type { LeasedKey } from './judge-leases.js';

/** The environment of a client. */
export interface ClientPlace {
  /** The client's name, which makes its values unique. */
  readonly name: string;
  readonly transport: Transport;
  readonly clock: Clock;
}

export interface EtcdWorkloadOptions {
  /** `host:port` of every member that clients know of. May change while the workload runs. */
  readonly endpoints: readonly string[];
  /** The reference clock for the checks. */
  readonly clock: Clock;
  readonly random: SeededRandom;
  /** The largest fraction by which a member's clock runs fast. @default 0 */
  readonly clockDrift?: number | undefined;
  /** How long clients keep granting and holding leases, in milliseconds. */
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

/** The workload that clients run on an etcd cluster during faults, and the checks of its responses. */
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
      // The outcome of a failed call is unknown.
      const made = await history(call, client.registers(member, 500 + random.below(3_000))).catch(() => undefined);
      this.#options.onOperation(
        `${name} ${call.kind} ${call.key} ${call.value} at ${member}: ${made === undefined ? 'unknown' : describeResponse(made)}, ${clock.monotonic() - began} ms`,
        made !== undefined,
      );
    }
    client.close();
  }

  /** Repeatedly writes a key with a lease, and keeps it alive for a while. */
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

  /** Watches all keys from the first revision on random members, and resumes after the last change that it has seen. */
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
   * Checks the invariants, stops the watches, and resolves with the number of changes. Call it when the cluster has
   * healed and all sessions have ended. `endpoints` are those of the current members.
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
    const newest = (): Promise<number> => this.#retry(() => client.revision(endpoints[0]!, 5_000));
    await newest();
    // Wait until all leases have expired, so that nothing changes any more.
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
    assertInvariants([
      { ...members, name: 'members have one history' },
      checkWatches(truth, await Promise.all(watches), { partly: true }),
      ...this.#registers.check(truth.filter(({ key }) => keys.includes(key))),
      judgeLeases(truth, calls, this.#leased),
      ...(check?.(truth) ?? []),
    ]);
    return truth.length;
  }

  /** The sessions' history, available once it has been checked. */
  get history(): EtcdHistory | undefined {
    return this.#seen;
  }

  /** Returns the changes of the revisions `first` to `last`, as one member reports them. */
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

  async #retry<T>(call: () => Promise<T>): Promise<T> {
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

function describeResponse({ kind, answer }: RevisionedCall): string {
  if (answer === undefined) return 'unknown';
  const { revision, changed, found } = answer;
  const more = kind === 'get' ? ` ${found ?? 'nothing'}` : changed === false ? ' unchanged' : '';
  return `revision ${revision}${more}`;
}
