// The recipes of the manual, with the guarantees that it states for them.
import assert from 'node:assert/strict';
import { simulateEtcd, simulateTikv } from '@tikv-client/app-simulator';
import type { SimulationResult } from '@tikv-client/app-simulator';
import { operation } from '@tikv-client/etcd-client';
import { json, KeyExistsError, text, tuple } from 'tikv-client';
import type { Clock, Random, TikvClient, Transaction } from 'tikv-client';
import { get, put, sweep } from '../../examples/expiring-keys.js';
import { claim, enqueue, finish } from '../../examples/job-queue.js';
import type { Search } from './application.js';

const jobs = ['a', 'b', 'c', 'd'];

/** Works until the queue is empty, and appends to `state` the jobs that it has completed. */
async function work(context: { client: TikvClient; clock: Clock; random: Random; state: string[] }): Promise<void> {
  const { client, clock, random, state } = context;
  while ((await client.runTransaction((txn) => txn.prefix('done/').count())) < jobs.length) {
    const job = await claim(client, clock.now(), 10_000, () => random.next());
    if (job === undefined) await clock.sleep(4_000);
    else if (await finish(client, job, 'ok')) state.push(job.id);
  }
}

interface User {
  readonly email: string;
  readonly city: string;
}

const tablesOf = (txn: Transaction) => ({
  records: txn.prefix('user/', { key: tuple('integer'), value: json<User>() }),
  emails: txn.prefix('user-by-email/', { key: tuple('string'), value: tuple('integer') }),
  cities: txn.prefix('user-by-city/', { key: tuple('string', 'integer'), value: text() }),
});

/** The transaction of docs/tikv/secondary-indexes.md. */
async function saveUser(txn: Transaction, id: number, user: User | undefined): Promise<void> {
  const { records, emails, cities } = tablesOf(txn);
  const previous = await records.get([id]);
  if (previous?.email !== user?.email) {
    if (previous) emails.delete([previous.email]);
    if (user) emails.insert([user.email], [id]);
  }
  if (previous) cities.delete([previous.city, id]);
  if (user) cities.put([user.city, id], '1');
  if (user) records.put([id], user);
  else records.delete([id]);
}

async function checkIndexes(txn: Transaction): Promise<void> {
  const { records, emails, cities } = tablesOf(txn);
  const users = await records.scan();
  const expected = (field: keyof User): string[] => users.map(({ key, value }) => `${value[field]} ${key[0]}`).sort();
  const byEmail = (await emails.scan()).map(({ key, value }) => `${key[0]} ${value[0]}`);
  const byCity = (await cities.scan()).map(({ key }) => key.join(' '));
  assert.deepEqual([byEmail, byCity], [expected('email'), expected('city')]);
}

const seats = ['12A', '12B', '12C'];

export const recipes: Record<string, (search?: Search) => Promise<SimulationResult>> = {
  'job-queue': (search) =>
    simulateTikv({
      ...search,
      async setup({ client, clock }): Promise<string[]> {
        await client.runTransaction(async (txn) => jobs.forEach((id) => enqueue(txn, id, 'task', clock.now())));
        return [];
      },
      run: work,
      async check(context) {
        // All workers may have crashed.
        await work(context);
        assert.deepEqual(context.state, [...new Set(context.state)], 'a job was completed twice');
        assert.deepEqual(await context.client.runTransaction((txn) => txn.prefix('job/').count()), 0);
      },
    }),

  expiry: (search) =>
    simulateTikv({
      ...search,
      async setup({ client, clock }) {
        await client.admin.splitRegions(['expiry/'], { scatter: false });
        await client.runTransaction(async (txn) => seats.forEach((seat) => put(txn, seat, 'held', clock.now())));
        return { renewed: new Set<string>() };
      },
      run: {
        sweeper: ({ client, clock }) => sweep(client, clock.now(), 2),
        rival: ({ client, clock }) => sweep(client, clock.now(), 1),
        async renewer({ client, clock, state }) {
          for (const seat of seats.slice(1)) {
            await client.runTransaction(async (txn) => put(txn, seat, 'renewed', clock.now() + 3_600_000));
            state.renewed.add(seat);
          }
        },
      },
      async check({ client, clock, state }) {
        await sweep(client, clock.now());
        for (const seat of state.renewed) {
          assert.equal(await client.runTransaction((txn) => get(txn, seat, clock.now())), 'renewed');
        }
        await sweep(client, clock.now() + 3_600_000);
        assert.equal(await client.runTransaction((txn) => txn.prefix('e').count()), 0);
      },
    }),

  'secondary-indexes': (search) =>
    simulateTikv({
      ...search,
      setup: ({ client }) => client.admin.splitRegions(['user/'], { scatter: false }),
      async run({ client, random }) {
        for (let step = 0; step < 3; step += 1) {
          const id = random.below(3);
          const user =
            random.below(5) === 0 ? undefined : { email: `e${random.below(3)}`, city: `c${random.below(2)}` };
          try {
            await client.runTransaction((txn) => saveUser(txn, id, user));
          } catch (error) {
            if (!(error instanceof KeyExistsError)) throw error;
          }
        }
        await client.runTransaction(checkIndexes);
      },
      check: ({ client }) => client.runTransaction(checkIndexes),
    }),

  election: (search) =>
    simulateEtcd({
      ...search,
      async run({ client, id }) {
        const leadership = await client.campaign('scheduler', `worker-${id}`, { ttlSeconds: 5 });
        for (const step of [1, 2]) {
          const decision = operation.put(`decisions/${leadership.token}/${step}`, String(leadership.token));
          await client.txn({ compare: [leadership.held], success: [decision] });
        }
        await leadership.resign();
      },
      async check({ client }) {
        await client.campaign('scheduler', 'successor', { timeoutMs: 10_000 });
        const { kvs } = await client.range({ prefix: 'decisions/' }, { sortBy: 'createRevision' });
        const tokens = kvs.map((decision) => Number(decision.text));
        const ascending = tokens.toSorted((a, b) => a - b);
        assert.deepEqual(tokens, ascending, 'a deposed leader has decided');
      },
    }),
};
