import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test, vi } from 'vitest';
import { runSchedule, ScheduleError } from '../run/run-schedule.js';
import { parseSchedule } from '../syntax/parse-schedule.js';
import { findFailingOrder } from './find-failing-order.js';
import type { Order } from './run-order.js';
import { shrinkOrder } from './shrink-order.js';

/** A server with one counter, which starts at 10 in every new schema. */
function counter(): ScriptedServer {
  let amount = 10;
  return new ScriptedServer((statement) => {
    if (statement.startsWith('CREATE DATABASE')) amount = 10;
    const [, from, less] = /^UPDATE stock SET amount = (\w+) - (\d+)$/.exec(statement) ?? [];
    if (less !== undefined) amount = (from === 'amount' ? amount : Number(from)) - Number(less);
    if (less !== undefined) return { affectedRows: 1 };
    return statement.startsWith('SELECT') ? { columns: ['amount'], rows: [{ amount }] } : undefined;
  });
}

const buyers = (update: (session: string) => string): string =>
  `# Two buyers
setup: CREATE TABLE stock (amount INT)
setup: CREATE TABLE other (id INT)
${['a', 'b']
  .map((name) =>
    ['BEGIN', `SELECT amount FROM stock => $${name}`, 'INSERT INTO other VALUES (1)', update(name), 'COMMIT']
      .map((line) => `${name}: ${line}`)
      .join('\n'),
  )
  .join('\n')}
finally: SELECT amount FROM stock => 7
`.replace('$b - 1', '$b - 2');

test('a failing interleaving is shrunk to a minimal schedule that fails again when it is run', async () => {
  const server = counter();
  const { failure } = await findFailingOrder(
    server,
    buyers((name) => `UPDATE stock SET amount = $${name} - 1`),
  );
  expect(failure).toMatchObject({ rule: 'finally: SELECT amount FROM stock', expected: '7', inTurn: false });
  const { text = '' } = failure ?? {};
  expect(text.split('\n').filter((line) => /^[ab]:/.test(line))).toHaveLength(4);
  expect(text).not.toContain('other');
  const again = runSchedule(server, text);
  await expect(again).rejects.toThrow(ScheduleError);
  await expect(again).rejects.toMatchObject({ expected: '7', actual: failure?.actual });
});

test('a rule that always holds is checked in every distinct interleaving, up to the limit', async () => {
  const text = buyers((name) => `UPDATE stock SET amount = amount - ${name === 'a' ? 1 : 2}`);
  const short = text.replaceAll(/^.: (?:BEGIN|COMMIT|INSERT.*|SELECT.*)\n/gm, '');
  expect(await findFailingOrder(counter(), short)).toEqual({ orders: 2 });
  expect(await findFailingOrder(counter(), text, { orders: 30 })).toEqual({ orders: 30 });
});

test('a failure that also occurs in serial order is reported as such', async () => {
  const text = buyers(() => 'UPDATE stock SET amount = amount - 5');
  expect((await findFailingOrder(counter(), text)).failure).toMatchObject({ actual: '0', inTurn: true });
});

test.each([
  ['A: SELECT 1\nB: SELECT 1', 'interleaving needs a rule to check'],
  ['A: SELECT 1\nfinally: SELECT 1 => 1', 'interleaving needs at least two sessions'],
  ['A: SELECT 1\nB: [drop]\nfinally: SELECT 1 => 1', 'line 2: only plain statements can be interleaved'],
])('%j is rejected', async (text, why) => {
  await expect(findFailingOrder(counter(), text)).rejects.toThrow(why);
});

function orderOf(text: string): Order {
  const lines = parseSchedule(text).lines.filter((line) => line.type === 'statement');
  return { setup: [], lines, always: [], finally: [] };
}

test('shrinking stops at its limit of runs', async () => {
  const reproduce = vi.fn<() => Promise<undefined>>(async () => undefined);
  await shrinkOrder(orderOf('a: SELECT 1\nb: SELECT 2\n'.repeat(10)), 'failed', reproduce, 6);
  expect(reproduce).toHaveBeenCalledTimes(6);
});

test('shrinking does not pair COMMIT with a statement that only contains the word BEGIN', async () => {
  const needed = "SELECT 'begin'";
  const reproduce = async ({ lines }: Order) => lines.some(({ sql }) => sql === needed) || undefined;
  const [{ lines }] = await shrinkOrder(orderOf(`a: BEGIN\na: ${needed}\na: COMMIT`), true, reproduce);
  expect(lines.map(({ sql }) => sql)).toEqual([needed]);
});

test.each(['BEGIN', 'START  TRANSACTION'])('shrinking keeps the COMMIT of a %s that is needed', async (begin) => {
  const reproduce = async ({ lines }: Order) => lines[0]?.sql === begin || undefined;
  const [{ lines }] = await shrinkOrder(orderOf(`a: ${begin}\na: SELECT 1\na: COMMIT`), true, reproduce);
  expect(lines.map(({ sql }) => sql)).toEqual([begin, 'COMMIT']);
});
