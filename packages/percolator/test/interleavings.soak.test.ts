import fc from 'fast-check';
import { expect, test } from 'vitest';
import { reader, resolve, transaction } from './model/actors.js';
import type { Actor, Call } from './model/actors.js';
import { normalized } from './model/transaction-plan.js';
import type { TransactionPlan } from './model/transaction-plan.js';
import { Store } from './model/store.js';

/*
 * Clients whose calls are randomly interleaved and duplicated, and whose responses may be lost. Some clients crash.
 * Every result that a client has received must remain true (see `Store`).
 */
const plan: fc.Arbitrary<TransactionPlan> = fc
  .record({
    keys: fc.shuffledSubarray(['a', 'b', 'c'], { minLength: 1 }),
    style: fc.constantFrom<TransactionPlan['style'][]>('twoPhase', 'asyncCommit', 'onePhase'),
    pessimistic: fc.boolean(),
    force: fc.boolean(),
    ttlMs: fc.constantFrom(1n, 5n, 20n, 1000n),
    large: fc.boolean(),
    primaryLast: fc.boolean(),
    sharing: fc.constantFrom(true, true, true, false),
  })
  .map(normalized);

const turn = fc.record({
  kind: fc.constantFrom(
    'go',
    'go',
    'go',
    'go',
    'go',
    'go',
    'loseReply',
    'repeat',
    'repeat',
    'die',
    'passTime',
    'loseMemory',
  ),
  pick: fc.nat(),
});

interface Client {
  readonly actor: Actor;
  pending: Call | undefined;
}

class Run {
  readonly store = new Store();
  readonly #clients: Client[] = [];
  readonly #sent: Call[] = [];

  constructor(inMemory: boolean) {
    this.store.world.inMemoryLocks = inMemory;
  }

  start(actor: Actor): void {
    const { value } = actor.next();
    this.#clients.push({ actor, pending: value ?? undefined });
  }

  turn(kind: string, pick: number): void {
    const client = this.#clients[pick % this.#clients.length]!;
    if (kind === 'passTime') this.store.passTime(BigInt(pick % 30));
    else if (kind === 'loseMemory') this.store.world.memoryLocks.clear();
    else if (kind === 'repeat') this.#sent[pick % Math.max(1, this.#sent.length)]?.();
    else if (kind === 'die' && pick % 4 === 0) client.pending = undefined;
    else this.#go(client, kind === 'loseReply');
  }

  /** Runs the surviving clients to completion one by one, then resolves the remaining locks. */
  finish(): void {
    for (const client of this.#clients) {
      for (let calls = 200; calls > 0 && client.pending !== undefined; calls -= 1) this.#go(client, false);
      if (client.pending !== undefined) throw new Error('a client does not come to an end');
    }
    for (let steps = 20; steps > 0; steps -= 1) {
      this.store.passTime(2000n);
      const locks = this.store.locks();
      if (locks.length === 0) break;
      this.#clients.length = 0;
      this.start(resolveAll(this.store, locks));
      const [client] = this.#clients;
      while (client!.pending !== undefined) this.#go(client!, false);
    }
    const [left] = this.store.locks();
    if (left !== undefined) throw new Error(`a lock of ${left.lockVersion} cannot be resolved`);
    this.store.checkEnd();
  }

  #go(client: Client, loseReply: boolean): void {
    if (client.pending === undefined) return;
    this.#sent.push(client.pending);
    const reply = client.pending();
    // If the response is lost, the client retries.
    if (!loseReply) client.pending = client.actor.next(reply).value ?? undefined;
  }
}

/** Tries every lock, because a transaction's status is unavailable while others hold shared locks on its primary. */
function* resolveAll(store: Store, locks: readonly Parameters<typeof resolve>[1][]): Actor {
  for (const lock of locks) yield* resolve(store, lock, store.newTs());
}

test('transactions are atomic, durable and isolated despite duplicated calls, lost responses and crashed clients', () => {
  const totals = { committed: 0, rolledBack: 0, reads: 0, sharings: 0, sharedByMany: 0 };
  fc.assert(
    fc.property(
      fc.array(plan, { minLength: 2, maxLength: 5 }),
      fc.array(turn, { minLength: 20, maxLength: 120, size: 'max' }),
      fc.boolean(),
      (plans, turns, inMemory) => {
        const run = new Run(inMemory);
        for (const each of plans) run.start(transaction(run.store, each));
        for (const [i, { kind, pick }] of turns.entries()) {
          if (i % 10 === 5) run.start(reader(run.store, ['a', 'b', 'c'][pick % 3]!));
          run.turn(kind, pick);
        }
        run.finish();
        const { committed, rolledBack } = run.store.totals();
        totals.committed += committed;
        totals.rolledBack += rolledBack;
        totals.reads += run.store.reads.length;
        totals.sharings += run.store.sharings.size;
        totals.sharedByMany += run.store.sharedByMany;
      },
    ),
    { seed: 20240611, numRuns: 120 },
  );
  // Otherwise the property would be nearly vacuous.
  expect(totals.committed).toBeGreaterThan(50);
  expect(totals.rolledBack).toBeGreaterThan(50);
  expect(totals.reads).toBeGreaterThan(200);
  expect(totals.sharings).toBeGreaterThan(50);
  expect(totals.sharedByMany).toBeGreaterThan(20);
});
