import assert from 'node:assert/strict';
import { simulateTikv } from '@tikv-client/app-simulator';
import { json, UndeterminedError } from 'tikv-client';
import type { TikvClient, Transaction } from 'tikv-client';
import type { Application } from './application.js';

const numbers = (txn: Transaction) => txn.prefix('n/', json<number>());

async function add(txn: Transaction, key: string, amount: number): Promise<void> {
  numbers(txn).put(key, ((await numbers(txn).get(key)) ?? 0) + amount);
}

function read(client: TikvClient, key: string): Promise<number> {
  return client.runTransaction(async (txn) => (await numbers(txn).get(key)) ?? 0);
}

export const tikvApplications = {
  'transfer-in-two-transactions': (isFixed, search) =>
    simulateTikv({
      ...search,
      async run({ client }) {
        await client.runTransaction(async (txn) => {
          await add(txn, 'a', -1);
          if (isFixed) await add(txn, 'b', 1);
        });
        if (!isFixed) await client.runTransaction((txn) => add(txn, 'b', 1));
      },
      check: async ({ client }) => assert.equal((await read(client, 'a')) + (await read(client, 'b')), 0),
    }),

  'retry-after-any-error': (isFixed, search) =>
    simulateTikv({
      ...search,
      async run({ client, id, restarts }) {
        // A restarted process takes a new order, so that only the retry can charge twice.
        const order = `${id}.${restarts}`;
        const pay = async (txn: Transaction): Promise<void> => {
          if (isFixed && (await txn.get(`paid/${order}`))) return;
          txn.put(`paid/${order}`, 'yes');
          await add(txn, `charges-${order}`, 1);
        };
        await client.runTransaction(pay).catch(() => client.runTransaction(pay));
      },
      async check({ client }) {
        const charges = await client.runTransaction((txn) => numbers(txn).scan());
        for (const { key, value } of charges) assert.equal(value, 1, `${key} is ${value}`);
      },
    }),

  'refund-after-any-error': (isFixed, search) =>
    simulateTikv({
      ...search,
      setup: () => ({ refunded: new Set<string>() }),
      async run({ client, id, restarts, state, note }) {
        const order = `order-${id}.${restarts}`;
        try {
          await client.runTransaction((txn) => add(txn, order, 1));
        } catch (error) {
          if (isFixed && error instanceof UndeterminedError) throw error;
          note(`refunds ${order}`);
          state.refunded.add(order);
        }
      },
      async check({ client, state }) {
        for (const order of state.refunded) assert.equal(await read(client, order), 0, `${order} was free`);
      },
    }),

  'write-skew': (isFixed, search) =>
    simulateTikv({
      ...search,
      client: { txn: { isolation: isFixed ? 'serializable' : 'snapshot' } },
      run: ({ client, id }) =>
        client.runTransaction(async (txn) => {
          if ((await txn.prefix('room/').count()) < 2) txn.put(`room/${id}`, 'booked');
        }),
      async check({ client }) {
        const booked = await client.runTransaction((txn) => txn.prefix('room/').count());
        assert.ok(booked <= 2, `${booked} of 2 rooms are booked`);
      },
    }),

  'pointer-before-its-data': (isFixed, search) =>
    simulateTikv({
      ...search,
      async run({ client, id }) {
        const keys = [`listed/${id}`, `file/${id}`];
        for (const key of isFixed ? keys.toReversed() : keys) await client.raw.put(key, 'yes');
      },
      async check({ client }) {
        for (const id of [0, 1, 2]) {
          if (await client.raw.get(`listed/${id}`)) assert.ok(await client.raw.get(`file/${id}`), `no file ${id}`);
        }
      },
    }),

  'completion-after-an-expired-claim': (isFixed, search) =>
    simulateTikv({
      ...search,
      async run({ client, clock, signal }) {
        while ((await read(client, 'payouts')) === 0) {
          const until = clock.now() + 10_000;
          const isClaimed = await client.runTransaction(async (txn) => {
            if (((await numbers(txn).get('claim')) ?? 0) > clock.now()) return false;
            numbers(txn).put('claim', until);
            return true;
          });
          const complete = async (txn: Transaction): Promise<void> => {
            if (isFixed && (await numbers(txn).get('claim')) !== until) return;
            numbers(txn).put('claim', Number.MAX_SAFE_INTEGER);
            await add(txn, 'payouts', 1);
          };
          await (isClaimed ? client.runTransaction(complete) : clock.sleep(4_000, signal));
        }
      },
      check: async ({ client }) => assert.ok((await read(client, 'payouts')) <= 1, 'the job was paid twice'),
    }),

  'expiring-lock-without-fencing': (isFixed, search) =>
    simulateTikv({
      ...search,
      setup: (): number[] => [],
      async run({ client, clock, state }) {
        let expiry = 0;
        const acquire = async (txn: Transaction): Promise<boolean> => {
          if (((await numbers(txn).get('lock')) ?? 0) > clock.now()) return false;
          numbers(txn).put('lock', (expiry = clock.now() + 10_000));
          return true;
        };
        while (!(await client.runTransaction(acquire))) await clock.sleep(1_000);
        const invoice = (await read(client, 'invoice')) + 1;
        const issue = async (txn: Transaction): Promise<boolean> => {
          if (isFixed && (await numbers(txn).get('lock')) !== expiry) return false;
          numbers(txn).put('invoice', invoice);
          numbers(txn).delete('lock');
          return true;
        };
        if (await client.runTransaction(issue)) state.push(invoice);
      },
      check: ({ state }) => assert.ok(new Set(state).size === state.length, 'an invoice number was issued twice'),
    }),
} satisfies Record<string, Application>;
