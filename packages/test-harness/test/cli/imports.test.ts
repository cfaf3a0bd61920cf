import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ScriptedServer } from '@tikv-client/sql-session/internal';
import { suiteTests } from '@tikv-client/sql-test/suites';
import { replayServer } from '@tikv-client/sql-session';
import { runTest } from '@tikv-client/sql-test';
import { startImportServer } from '@tikv-client/tidb-import-mock';
import { expect, test } from 'vitest';
import { testJob } from '../../src/run/tests/test-job.js';
import { programInFolder } from './program.js';

const { call, folder, statusLines, write } = programInFolder();

test('the import tests use --data-folder', async () => {
  await using mock = await startImportServer();
  const { code, lines } = await call('run import --tests I01 --show-sql --data-folder @', { TIDB_URL: mock.url });
  expect(code).toBe(0);
  expect([...lines, ...statusLines].join('\n')).toContain(`FROM '${folder}/tikv-harness-`);
});

test("no output has the credentials of a bucket's URL", async () => {
  await using mock = await startImportServer();
  const url = `s3://files/ci?access-key=SesameId&secret-access-key=Sesame%2FKey&session-token=${'Sesame'.repeat(200)}`;
  // The mock cannot import from a bucket, so this test quotes the location and the decoded key as a server might.
  write(
    'quoting.mjs',
    `export const test = { id: 'q', suite: 'own', title: 'quotes', tags: [], needs: [], faults: [], async run(t) {
      const { A } = await t.sessions('A');
      t.note('the key Sesame/Key was rejected');
      await A.query("BACKUP TO '" + (await t.file('a.csv', [])) + "'");
    } };`,
  );
  const outputs = '--json @out.json --junit @out.xml --report @out.html --record @out.jsonl --log-file @out.log';
  const command = `run @quoting.mjs import --show-sql --log-level debug --data-folder @ --server-data-folder ${url}`;
  const ran = await call(`${command} --tests q,I01,I03 ${outputs}`, { TIDB_URL: mock.url });
  const printed = [...ran.lines, ...statusLines].join('\n');
  expect(printed).toContain('the key *** was rejected');
  expect(printed).toContain('/a.csv?access-key=***&secret-access-key=***&session-token=***');
  const files = readdirSync(folder).filter((name) => name.startsWith('out'));
  expect(files).toHaveLength(5);
  const configs = [await call('config print', { TIDB_DATA_FOLDER: url }), await call(`run --data-foldr=${url}`)];
  const written = files.map((name) => readFileSync(join(folder, name), 'utf8'));
  for (const text of [printed, ...written, JSON.stringify(configs)]) expect(text).not.toContain('Sesame');
});

test.each([
  ['--data-folder @missing', 'is not a writable directory'],
  ['--data-folder gs://files/ci', 'uploads only to s3://'],
  ['--data-folder s3://files/ci?access-key=Sesame', 'needs the parameters access-key and secret-access-key'],
  ["--data-folder @ --server-data-folder s3://files?access-key=a'Sesame", 'must not contain quotes'],
  ['--server-data-folder /mnt', 'needs --data-folder'],
])('%s is a usage error', async (flags, problem) => {
  const { code, lines } = await call(`run import --target tidb://127.0.0.1:CLOSED ${flags}`);
  expect([code, lines]).toEqual([2, [expect.stringContaining(problem)]]);
  expect(lines.join()).not.toContain('Sesame');
});

test.each([
  ['8.0.11-TiDB-v7.5.6', true],
  ['8.0.11-TiDB-v8.0.0', false],
  ['10.11.0-MariaDB', false],
])('on %s, tests of IMPORT INTO run alone: %s', (version, isAlone) => {
  const server = replayServer({ product: 'tidb', version, sessions: [] });
  const imports = suiteTests.filter(({ suite }) => suite === 'import');
  const alone = imports.filter((each) => testJob(each, () => server, { seed: 1 }).exclusive === true);
  expect(alone).toEqual(
    imports.filter(({ tags }) => (isAlone && tags.includes('import-into')) || tags.includes('exclusive')),
  );
});

test('the test of concurrent imports is skipped on a server that runs one job at a time', async () => {
  const server = Object.assign(new ScriptedServer(), { has: (capability: string) => capability === 'import-into' });
  const { outcome, reason } = await runTest(
    suiteTests.find(({ id }) => id === 'M02')!,
    server,
  );
  expect([outcome, reason]).toEqual(['skipped', expect.stringContaining('does not support concurrent-imports')]);
});
