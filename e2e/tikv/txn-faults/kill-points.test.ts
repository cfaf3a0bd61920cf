// @module-tag slow
import { createTikvClient } from 'tikv-client';
import type { TikvClient, Transaction, TransactionMode } from 'tikv-client';
import { describe, expect, onTestFinished, test } from 'vitest';
import { failOnStrayRejections } from '../bad-input/no-stray-rejections.js';
import type { Simulated } from '../hostile/simulated.js';
import { text } from '../txn/txn-setup.js';
import { Life } from './mortal.js';
import { clusterOf, ttlMs } from './stage.js';
import { expiredLocks, truthOf, verdictOf } from './truth.js';

failOnStrayRejections();

/**
 * The time that a rival may need beyond a lock's TTL, for status checks and its own write. A pessimistic rival also
 * waits at the store for up to a second, first for the primary and then for the other keys.
 */
const marginMs = { optimistic: 300, pessimistic: 2300 } as const;

/** The values of four keys in three regions. The transaction updates `a` and `i`, deletes `r` and inserts `s`. */
const before = { a: 'old', i: 'old', r: 'old', s: undefined } as const;
const after = { a: 'new', i: 'new', r: undefined, s: 'new' } as const;
type Values = Readonly<Record<keyof typeof before, string | undefined>>;
const names = Object.keys(before) as (keyof Values)[];

/** Each victim has separate keys. */
const keyOf = (name: string, victim: string): string => `${name} of ${victim}`;

interface Victim {
  readonly name: string;
  readonly life: Life;
  readonly client: TikvClient;
  txn: Transaction | undefined;
  reported: 'nothing' | 'committed' | 'failed';
  /** When it died, on the monotonic clock. */
  diedAt: number;
}

const settings = (sim: Simulated) => ({
  pd: sim.cluster.pdEndpoints,
  txn: { managedLockTtlMs: ttlMs },
  timeoutMs: 60_000,
});

async function born(sim: Simulated, name: string, endsAt: number, onDeath: () => void): Promise<Victim> {
  const victim: { -readonly [K in keyof Victim]?: Victim[K] } = {
    name,
    txn: undefined,
    reported: 'nothing',
    diedAt: NaN,
  };
  const life = new Life(endsAt, () => {
    victim.diedAt = sim.clock.monotonic();
    onDeath();
  });
  const { clock, network, random } = sim;
  const deps = { clock: life.clock(clock), transport: life.transport(network.from(name)), random: random.fork(name) };
  return Object.assign(victim as Victim, { life, client: await createTikvClient(settings(sim), deps) });
}

/** The victim's transaction, which reads, updates, deletes and inserts. A pessimistic one waits for a heartbeat. */
async function transact(sim: Simulated, victim: Victim, mode: TransactionMode): Promise<void> {
  const { client, name } = victim;
  const [a, i, r, s] = names.map((key) => keyOf(key, name)) as [string, string, string, string];
  const txn = await client.begin({ mode });
  victim.txn = txn;
  if (mode === 'pessimistic') {
    await txn.getForUpdate(a);
    await txn.lockKeys([i, r]);
    await sim.clock.sleep(0.6 * ttlMs);
    if (victim.life.dead) return;
  } else {
    await txn.get(a);
  }
  txn.put(a, 'new');
  txn.put(i, 'new');
  txn.delete(r);
  txn.insert(s, 'new');
  try {
    await txn.commit();
    victim.reported = 'committed';
    await client.txn.backgroundIdle();
  } catch {
    victim.reported = 'failed';
  }
}

/** Another client reads and then writes a victim's keys. Resolves to the values that it read. */
async function proceed(rival: TikvClient, victim: string, mode: TransactionMode): Promise<Values> {
  return rival.runTransaction(
    async (txn) => {
      const keys = names.map((name) => keyOf(name, victim));
      const values = mode === 'pessimistic' ? await txn.batchGetForUpdate(keys) : await txn.batchGet(keys);
      for (const key of keys) txn.put(key, 'taken over');
      return Object.fromEntries(names.map((name, index) => [name, text(values[index])])) as unknown as Values;
    },
    { mode },
  );
}

interface Finding {
  readonly point: string;
  readonly read: Values;
  readonly tookMs: number;
  readonly verdict: string;
  readonly reported: Victim['reported'];
}

async function killAt(
  sim: Simulated,
  rival: TikvClient,
  n: number,
  modes: { readonly victim: TransactionMode; readonly rival: TransactionMode },
): Promise<Finding> {
  let die = (): void => undefined;
  const dead = new Promise<void>((resolve) => {
    die = resolve;
  });
  const victim = await born(sim, `victim ${n}`, n, () => die());
  victim.life.startCounting();
  const work = transact(sim, victim, modes.victim);
  // A victim that finishes its work was never killed, which means that the message count was wrong.
  await Promise.race([dead, work]);
  const { life, name, txn } = victim;
  expect({ n, points: life.points.length, dead: life.dead }).toEqual({ n, points: n, dead: true });
  const read = await proceed(rival, name, modes.rival);
  const tookMs = sim.clock.monotonic() - victim.diedAt;
  await rival.txn.backgroundIdle();
  const keys = names.map((key) => keyOf(key, name));
  const verdict = txn === undefined ? 'rolledBack' : verdictOf(truthOf(sim.cluster, txn.startTs, keys), keys);
  return { point: `${n}: ${life.points.at(-1)}`, read, tookMs, verdict, reported: victim.reported };
}

/** The number of messages in an undisturbed transaction. */
async function countPoints(sim: Simulated, mode: TransactionMode): Promise<number> {
  const victim = await born(sim, 'victim 0', Infinity, () => undefined);
  victim.life.startCounting();
  await transact(sim, victim, mode);
  expect(victim.reported).toBe('committed');
  victim.life.end();
  return victim.life.points.length;
}

const modes = ['optimistic', 'pessimistic'] as const;

describe.each(modes)('%s: a client is killed at every message of its transaction', (victim) => {
  test.each(modes)(
    '%s: another client proceeds within the TTL, and sees all of the writes or none',
    { tags: victim === 'optimistic' ? ['quick'] : [] },
    async (mode) => {
      const sim = await clusterOf('h', 'q');
      const { clock, cluster, network, random } = sim;
      const deps = { clock, transport: network.from('rival'), random: random.fork('rival') };
      const rival = await sim.run(createTikvClient(settings(sim), deps));
      onTestFinished(async () => sim.run(rival.close()));
      const fill = async (n: number): Promise<void> =>
        rival.runTransaction(async (txn) => {
          for (const name of names) if (before[name] !== undefined) txn.put(keyOf(name, `victim ${n}`), before[name]);
        });
      await sim.run(fill(0));
      const count = await sim.run(countPoints(sim, victim));
      const all = Array.from({ length: count }, (_, index) => index + 1);
      await sim.run(Promise.all(all.map(fill)));
      await sim.run(rival.txn.backgroundIdle());
      const findings = await sim.run(Promise.all(all.map(async (n) => killAt(sim, rival, n, { victim, rival: mode }))));
      const slowest = Math.max(...findings.map(({ tookMs }) => tookMs));
      const committed = findings.filter(({ verdict }) => verdict.startsWith('committed')).length;
      console.log(
        `${victim} transaction killed at ${count} points, met by ${mode} ones: ${committed} committed, ` +
          `${count - committed} not; the slowest took over after ${Math.round(slowest)} ms`,
      );
      for (const { point, read, tookMs, verdict, reported } of findings) {
        const committedHere = verdict.startsWith('committed at ');
        if (!committedHere) expect({ point, verdict }).toEqual({ point, verdict: 'rolledBack' });
        expect({ point, read }).toEqual({ point, read: committedHere ? after : before });
        if (reported === 'committed') expect({ point, committedHere }).toEqual({ point, committedHere: true });
        expect({ point, reported }).not.toEqual({ point, reported: 'failed' });
        expect({ point, inTime: tookMs <= ttlMs + marginMs[mode] }).toEqual({ point, inTime: true });
      }
      // The enumeration reaches from before the first lock to after the commit.
      expect(committed).toBeGreaterThan(0);
      expect(committed).toBeLessThan(count);
      expect(expiredLocks(cluster, clock.now())).toEqual([]);
      expect(cluster.locks()).toEqual([]);
    },
  );
});
