import { KeyExistsError, text, tuple } from 'tikv-client';
import type { Transaction, TransactionMode } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';

const users = { key: tuple('integer'), value: text() };
const byEmail = { key: tuple('string'), value: users.key };

/** The unique index of docs/tikv/secondary-indexes.md. */
async function setEmail(txn: Transaction, mode: TransactionMode, id: number, email: string | undefined): Promise<void> {
  const [records, emails] = [txn.prefix('user/', users), txn.prefix('by-email/', byEmail)];
  const previous = await (mode === 'pessimistic' ? records.getForUpdate([id]) : records.get([id]));
  if (previous !== email) {
    if (previous !== undefined) emails.delete([previous]);
    if (email !== undefined) emails.insert([email], [id]);
  }
  if (email === undefined) records.delete([id]);
  else records.put([id], email);
}

describe('a unique secondary index', () => {
  test.each(['optimistic', 'pessimistic'] as const)(
    'matches its records in every snapshot under concurrent %s writers',
    async (mode) => {
      const sim = await Simulated.start({ stores: 1 });
      const client = await sim.client();
      await sim.run(client.admin.splitRegions(['c'], { scatter: false }));
      const counts = { saved: 0, taken: 0 };
      const write = async (): Promise<void> => {
        for (let step = 0; step < 15; step += 1) {
          const [id, email] = [sim.random.below(5), ['a', 'b', 'c', undefined][sim.random.below(4)]];
          try {
            await client.runTransaction((txn) => setEmail(txn, mode, id, email), { mode, maxRetries: 100 });
            counts.saved += 1;
          } catch (error) {
            if (!(error instanceof KeyExistsError)) throw error;
            counts.taken += 1;
          }
          const snapshot = await client.snapshot();
          const records = await snapshot.prefix('user/', users).scan();
          const entries = await snapshot.prefix('by-email/', byEmail).scan();
          expect(entries.map(({ key, value }) => `${key[0]} ${value[0]}`)).toEqual(
            records.map(({ key, value }) => `${value} ${key[0]}`).toSorted(),
          );
        }
      };
      await sim.run(Promise.all(Array.from({ length: 8 }, write)));
      expect(Math.min(counts.saved, counts.taken)).toBeGreaterThan(10);
    },
  );

  test('suffers write skew if its key includes the id and a scan checks it', async () => {
    const sim = await Simulated.start({ stores: 1 });
    const client = await sim.client();
    const unsafe = { key: tuple('string', 'integer'), value: text() };
    const claim = (id: number): Promise<void> =>
      client.runTransaction(async (txn) => {
        const owners = txn.prefix('by-email/', unsafe).prefix(['a']);
        if ((await owners.count()) === 0) owners.insert([id], '1');
      });
    await sim.run(Promise.all([claim(1), claim(2)]));
    const snapshot = await sim.run(client.snapshot());
    expect(await sim.run(snapshot.prefix('by-email/', unsafe).count())).toBe(2);
  });
});
