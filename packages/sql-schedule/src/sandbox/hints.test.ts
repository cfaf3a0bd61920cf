import { recordServer, replayServer } from '@tikv-client/sql-session';
import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { expect, test } from 'vitest';
import { runSchedule } from '../run/run-schedule.js';

async function sent(sql: string, setup = 'USE shop'): Promise<string | undefined> {
  const server = new ScriptedServer();
  await runSchedule(server, `setup: ${setup}\nA: ${sql}`, { database: 'BOX' });
  return server.log.find((line) => line.includes('/*'))?.replace(/^\d+: /, '');
}

// BOX marks each use of the schema shop. Every other shop must stay unchanged.
test.each([
  'SELECT /*+ USE_INDEX(BOX.t, i) */ v FROM BOX.t',
  'SELECT /*+ HASH_JOIN(@sel_1 BOX.t@sel_2, `BOX`.`u`), LEADING(shop, (BOX.shop, other.t)) */ 1',
  'SELECT /*+ READ_FROM_STORAGE(TIFLASH[BOX.t], TIKV[BOX . u]) */ 1',
  'UPDATE /*+ NO_INDEX_MERGE() */ /*+ IGNORE_INDEX(BOX.t, shop) */ t SET v = (SELECT /*+ INL_JOIN(BOX.u) */ 1)',
  'SELECT /*+ QB_NAME(q, shop.v@sel_1) SET_VAR(shop.size = 1) USE_INDEX(BOX.t) */ 1',
  "SELECT /* USE_INDEX(shop.t) */ '/*+ USE_INDEX(shop.t) */'",
  'CREATE BINDING FOR SELECT v FROM BOX.t USING SELECT /*+ USE_INDEX(BOX.t, i) */ v FROM BOX.t',
  "PREPARE p FROM 'SELECT /*+ USE_INDEX(BOX.t) */ 1 FROM BOX.t'",
])('the schemas in the hints of %s are renamed', async (sql) => {
  expect(await sent(sql.replaceAll('BOX', 'shop'))).toBe(sql);
});

test("a hint can be the only place that qualifies a table of the test's own schema", async () => {
  const sql = 'SELECT /*+ USE_INDEX(test.t, i) */ v FROM t';
  expect(await sent(sql, 'CREATE TABLE t (v INT)')).toBe(sql.replace('test', 'BOX'));
});

test('a hint keeps a real schema that is only read', async () => {
  const sql = 'SELECT /*+ USE_INDEX(shop.t, i) */ v FROM shop.t';
  expect(await sent(sql, 'CREATE TABLE u (v INT)')).toBe(sql);
});

test('a recording replays if its hints were not renamed', async () => {
  const recorded = recordServer(new ScriptedServer());
  const text = (schema: string): string =>
    `setup: USE ${schema}\nA: SELECT /*+ USE_INDEX(shop.t) */ v FROM ${schema}.t`;
  await runSchedule(recorded.server, text('BOX'), { database: 'BOX' });
  const { answers } = await runSchedule(replayServer(recorded.recording()), text('shop'), { database: 'BOX' });
  expect(answers).toBe(1);
});
