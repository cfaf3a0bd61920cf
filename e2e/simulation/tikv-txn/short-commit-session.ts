import type { TransactionStep } from '@tikv-client/checkers';
import { TikvError } from '@tikv-client/errors';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import type { Random } from '@tikv-client/runtime';
import type { TikvClient } from 'tikv-client';
import { bytesOf, elementsOf, textOf } from '@tikv-client/workloads';
import { Crashed, Life, assertExpected } from './life.js';
import { NoAnswer } from './store-caller.js';
import type { StoreCaller } from './store-caller.js';
import { lists } from './txn-keys.js';
import type { TxnSessionParts } from './txn-session.js';

interface Parts extends TxnSessionParts {
  readonly caller: StoreCaller;
}

interface Append {
  readonly startTs: bigint;
  readonly keys: readonly string[];
  readonly values: ReadonlyMap<string, string>;
  readonly lockTtlMs: number;
  readonly deadline: number;
}

/** The outcome of a prewrite. With `unknown`, any locks are left for other transactions to resolve. */
type Outcome =
  | { readonly kind: 'committed'; readonly commitTs: bigint }
  | { readonly kind: 'refused' }
  | { readonly kind: 'unknown' };

const meanPauseMs = 25;
const timeoutMs = 1000;
const lockTtls = [60, 300, 1500] as const;
const maxCommitDelay = 2000n << 18n;

/**
 * Appends to lists with hand-built async commit and 1PC requests, for which the stores compute the commit timestamp
 * from the reads that they have served. After any failure it abandons its locks, like a crashed client.
 */
export class ShortCommitSession {
  readonly #parts: Parts;
  #calls = 0;
  #transactions = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  async run(calls: number): Promise<void> {
    const { clock, random, host } = this.#parts;
    while (this.#calls < calls) {
      if (random.below(3) > 0) await clock.sleep(random.next() * 2 * meanPauseMs);
      const keys = randomLists(random);
      const client = await host.client();
      await this.#append(client, keys, new Life(this.#parts, timeoutMs, () => (this.#calls += 1)));
    }
  }

  async #append(client: TikvClient, keys: readonly string[], life: Life): Promise<void> {
    const { name, recorder, clock, random } = this.#parts;
    const id = `${name}.${this.#transactions++}`;
    const appends = keys.map((key): TransactionStep => ({ op: 'append', key, element: id }));
    const recorded = recorder.begin(name, appends, { id });
    let startTs: bigint | undefined;
    try {
      const snapshot = await life.call('snapshot', () => client.snapshot({ timeoutMs }));
      startTs = snapshot.timestamp;
      const found = await life.call('batchGet', () => snapshot.batchGet(keys.map(bytesOf), { timeoutMs }));
      const reads = keys.map((key, at): TransactionStep => ({
        op: 'list',
        key,
        elements: elementsOf(textOf(found[at])),
      }));
      const values = new Map(keys.map((key, at) => [key, [...elementsOf(textOf(found[at])), id].join(',')]));
      const lockTtlMs = lockTtls[random.below(lockTtls.length)] ?? lockTtls[0];
      const append = { startTs, keys, values, lockTtlMs, deadline: clock.monotonic() + timeoutMs };
      const [only, ...others] = keys;
      const outcome =
        only !== undefined && others.length === 0 && random.below(3) > 0
          ? await life.call(`one-phase commit ${id}`, () => this.#onePhase(client, append, only))
          : await life.call(`async commit ${id}`, () => this.#async(client, append, random));
      if (outcome.kind === 'refused') return recorded.fail({ startTs });
      if (outcome.kind === 'unknown') return recorded.info({ startTs });
      recorded.ok({ steps: [...reads, ...appends], startTs, commitTs: outcome.commitTs });
    } catch (error) {
      if (!(error instanceof NoAnswer)) assertExpected(error);
      recorded.info({ startTs });
    }
  }

  async #onePhase(client: TikvClient, append: Append, key: string): Promise<Outcome> {
    const { caller } = this.#parts;
    let sent = 0;
    const request = (context: kvrpcpb.Context): kvrpcpb.PrewriteRequest => {
      sent += 1;
      return prewriteOf(append, [key], { context, primary: key, tryOnePc: true, secondaries: [] });
    };
    const response = await caller.send(client, commands.KvPrewrite, key, request, append.deadline);
    if (response.onePcCommitTs > 0n) return { kind: 'committed', commitTs: response.onePcCommitTs };
    // An earlier attempt may have been executed. A write conflict is permanent, but a lock may disappear before a
    // duplicate arrives.
    const conflicts = response.errors.some(({ conflict }) => conflict !== undefined);
    return conflicts && sent === 1 ? { kind: 'refused' } : { kind: 'unknown' };
  }

  /**
   * Runs an async commit, which is committed once all locks are written. Committing the keys may be left to other
   * transactions.
   */
  async #async(client: TikvClient, append: Append, random: Random): Promise<Outcome> {
    const { caller } = this.#parts;
    const { keys, startTs, deadline } = append;
    const [primary = '', ...secondaries] = keys;
    const commitsKeys = random.below(2) === 0;
    let commitTs = 0n;
    for (const key of keys) {
      const more = { primary, tryOnePc: false, secondaries: key === primary ? secondaries : [] };
      const response = await caller.send(
        client,
        commands.KvPrewrite,
        key,
        (context) => prewriteOf(append, [key], { context, ...more }),
        deadline,
      );
      // Without a `minCommitTs`, the store has fallen back to a two-phase commit lock.
      if (response.errors.length > 0 || response.minCommitTs === 0n) return { kind: 'unknown' };
      if (response.minCommitTs > commitTs) commitTs = response.minCommitTs;
    }
    if (commitsKeys) {
      for (const key of keys) {
        const request = (context: kvrpcpb.Context): kvrpcpb.CommitRequest =>
          kvrpcpb.CommitRequest.fromPartial({
            context,
            startVersion: startTs,
            keys: [bytesOf(key)],
            commitVersion: commitTs,
            primaryKey: bytesOf(primary),
            useAsyncCommit: true,
          });
        // The transaction is committed whether or not this request succeeds.
        await caller.send(client, commands.KvCommit, key, request, deadline).catch(ignoreFailure);
      }
    }
    return { kind: 'committed', commitTs };
  }
}

/** Picks one or two lists. */
function randomLists(random: Random): readonly string[] {
  const first = random.below(lists.length);
  const second = (first + 1 + random.below(lists.length - 1)) % lists.length;
  return lists.filter((_, at) => at === first || (at === second && random.below(2) === 0));
}

function prewriteOf(
  { startTs, values, lockTtlMs, keys }: Append,
  own: readonly string[],
  more: {
    readonly context: kvrpcpb.Context;
    readonly primary: string;
    readonly tryOnePc: boolean;
    readonly secondaries: readonly string[];
  },
): kvrpcpb.PrewriteRequest {
  const { context, primary, tryOnePc, secondaries } = more;
  return kvrpcpb.PrewriteRequest.fromPartial({
    context,
    mutations: own.map((key) => ({ op: kvrpcpb.Op.Put, key: bytesOf(key), value: bytesOf(values.get(key) ?? '') })),
    primaryLock: bytesOf(primary),
    startVersion: startTs,
    lockTtl: BigInt(lockTtlMs),
    txnSize: BigInt(keys.length),
    minCommitTs: startTs + 1n,
    maxCommitTs: startTs + maxCommitDelay,
    useAsyncCommit: true,
    tryOnePc,
    secondaries: secondaries.map(bytesOf),
  });
}

function ignoreFailure(error: unknown): void {
  if (!(error instanceof NoAnswer || error instanceof TikvError || error instanceof Crashed)) throw error;
}
