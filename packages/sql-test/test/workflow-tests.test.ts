import { SimulatedClock } from '@tikv-client/runtime';
import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { defineTest, runTest } from '../src/index.js';
import type { TestResult } from '../src/index.js';

/** Runs a two-session workflow. Its last state fails unless `sold` is 2. */
async function run(sold: number): Promise<TestResult> {
  const clock = new SimulatedClock();
  const server = new ScriptedServer((statement) =>
    statement.startsWith('SELECT') ? { columns: ['sold'], rows: [{ sold }] } : undefined,
  );
  const shop = defineTest({
    id: 'shop',
    suite: 'own',
    title: 'what is sold is paid',
    run: async (t) => {
      const { Ann, Bob } = await t.sessions('Ann', 'Bob');
      const context = await t.workflow(
        {
          initial: 'selling',
          states: {
            selling: {
              enter: async ({ context: { Ann: seller } }) => void (await seller.query('BEGIN')),
              async execute({ context }) {
                await context.Ann.query('UPDATE stock SET sold = sold + 1');
                context.sales += 1;
                return context.sales < 2 ? 'selling' : 'paying';
              },
              exit: async ({ context: { Ann: seller } }) => void (await seller.query('COMMIT')),
            },
            paying: {
              async execute({ context }) {
                t.expect.value(await context.Bob.query('SELECT sold FROM stock'), context.sales, 'what Bob sees');
                return 'completed';
              },
            },
          },
          transitions: { selling: ['selling', 'paying'] },
        },
        { Ann, Bob, sales: 0 },
      );
      t.expect.equal(context.sales, 2, 'sales');
    },
  });
  const result = await clock.runUntil(runTest(shop, server, {}, { clock }));
  if (result === undefined) throw new Error('it never ended');
  return result;
}

test('the states of a workflow are test steps, and its completion is an assertion', async () => {
  const { outcome, assertions, steps } = await run(2);
  expect([outcome, assertions]).toEqual(['passed', 3]);
  const sale = ['selling: enter', 'selling', 'selling: exit'];
  expect(steps.map(({ title }) => title)).toEqual([...sale, ...sale, 'paying']);
});

test('a failure names the state in which it occurred', async () => {
  expect(await run(1)).toMatchObject({
    outcome: 'failed',
    failure: { kind: 'assertion', message: 'what Bob sees: expected [[2]], got [[1]]', steps: ['paying'] },
  });
});

test('a failure is not blamed on an earlier step whose error was caught', async () => {
  const retried = defineTest({
    id: 'retried',
    suite: 'own',
    title: 'the second step fails the test',
    run: async (t) => {
      await t.step('first', () => Promise.reject(new Error('caught'))).catch(() => {});
      await t.step('second', () => t.step('inner', () => Promise.reject(new Error('not caught'))));
    },
  });
  expect((await runTest(retried, new ScriptedServer())).failure?.steps).toEqual(['second', 'inner']);
});
