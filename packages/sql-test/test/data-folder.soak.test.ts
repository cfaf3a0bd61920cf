import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join, relative, sep } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { openSqlServer, SqlError } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { interceptServer } from '@tikv-client/sql-session/internal';
import { startImportServer } from '@tikv-client/tidb-import-mock';
import { expect, onTestFinished, test } from 'vitest';
import { defineTest, runTest } from '../src/index.js';
import type { RunTestOptions, TestResult } from '../src/index.js';
import { suiteTests } from '../src/suites/index.js';

const imports = suiteTests.filter(({ needs }) => needs.includes('import-into'));
const first = imports.slice(0, 1);

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'data-folder-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** A mock TiDB with a separate view of the files. `pathOf` maps the location in a statement to a local path. */
async function tidb(pathOf: (location: string) => string): Promise<SqlServer> {
  const mock = await startImportServer();
  const server = await openSqlServer(mock.url);
  onTestFinished(async () => {
    await server.close();
    await mock.close();
  });
  return interceptServer(server, {
    connected: () => async (call, next) => {
      const location = /^IMPORT .* FROM '([^']*)'/.exec(call.statement)?.[1];
      if (location === undefined) return next(call);
      expect(location).not.toContain('\\');
      const statement = call.statement.replace(location, pathOf(location).replaceAll(sep, '/'));
      const result = await next({ ...call, statement }).catch((error: unknown) => {
        const { errno, sqlState, serverMessage } = error as SqlError;
        throw new SqlError({ errno, sqlState, serverMessage, statement: call.statement });
      });
      const redacted = location.replaceAll(/(key=)[^&]*/g, '$1xxxxxx');
      return { ...result, rows: result.rows.map((row) => ({ ...row, Data_Source: redacted })) };
    },
  });
}

/**
 * A bucket whose objects are files in `folder`. With a `status`, it rejects every upload, and resets the connection of
 * one that did not wait for 100 Continue. With `losesResponse`, it stores an upload and then resets the connection.
 */
async function bucket(
  folder: string,
  { status, losesResponse = false }: { readonly status?: number; readonly losesResponse?: boolean } = {},
): Promise<string> {
  const server = createServer((request, response) => {
    if (status !== undefined) request.destroy();
    else
      void buffer(request).then((body) => {
        const path = join(folder, request.url ?? '');
        mkdirSync(dirname(path), { recursive: true });
        if (request.method === 'DELETE') rmSync(path);
        else writeFileSync(path, body);
        if (losesResponse && request.method === 'PUT') response.destroy();
        else response.end();
      });
  }).listen(0, '127.0.0.1');
  if (status !== undefined)
    server.on('checkContinue', ({ headers }, response) => {
      response.writeHead(status, { 'x-amz-bucket-region': 'eu-west-1' });
      response.end(`<Code>Moved</Code>${headers.authorization}`);
    });
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  return `s3://files/ci?access-key=id&secret-access-key=key&endpoint=http://127.0.0.1:${port}`;
}

async function run(server: SqlServer, options: RunTestOptions, tests = imports): Promise<TestResult[]> {
  const results: TestResult[] = [];
  for (const each of tests) results.push(await runTest(each, server, { scale: 1e-9, ...options }));
  return results;
}

const endings = (results: readonly TestResult[]): string[] => [
  ...new Set(
    results.map(({ outcome, reason, cleanupFailures }) => [outcome, reason, cleanupFailures].join(' ').trim()),
  ),
];

test('import tests are skipped if a server on loopback cannot read the temporary directory', async () => {
  expect(endings(await run(await tidb((path) => `/container${path}`), {}))).toEqual([
    expect.stringMatching(/^skipped the server cannot read the test's files \(error 8158\); .*--data-folder/),
  ]);
});

test("they fail if the server cannot read the user's folder", async () => {
  const [result] = await run(await tidb((path) => `/container${path}`), { dataFolder: newFolder() }, first);
  expect(result).toMatchObject({ outcome: 'failed', warnings: [expect.stringContaining('--server-data-folder')] });
});

test.each([
  ['a file that it did not write', 'rows.csv', '.csv'],
  ['a file with an unknown suffix', 'rows.txt', ''],
])('a test that imports %s fails', async (_, name, added) => {
  const mistaken = defineTest({
    id: 'mistaken',
    suite: 'own',
    title: 'imports the wrong file',
    run: async (t) => {
      const { A } = await t.sessions('A');
      await A.query('CREATE TABLE t (id INT PRIMARY KEY)');
      await A.query(`IMPORT INTO t FROM '${await t.file(name, [Buffer.from('1\n')])}${added}'`);
    },
  });
  expect(await runTest(mistaken, await tidb((path) => path))).toMatchObject({ outcome: 'failed' });
});

test('a server may know the folder by another path, and a relative folder is made absolute', async () => {
  const folder = newFolder();
  const container = await tidb((path) => (path.startsWith('/mnt/') ? folder + path.slice(4) : '/container/x.csv'));
  expect(endings(await run(container, { dataFolder: folder, serverDataFolder: '/mnt/' }, first))).toEqual(['passed']);
  const local = await tidb((path) => path);
  expect(endings(await run(local, { dataFolder: relative(process.cwd(), folder) }, first))).toEqual(['passed']);
  expect(readdirSync(folder)).toEqual([]);
});

test('every import test passes with its files in a bucket, and deletes them', async () => {
  const folder = newFolder();
  const cloud = await tidb((url) => {
    if (!url.startsWith('s3://files/ci/')) throw new Error("the server's disk is forbidden");
    return join(folder, url.slice('s3://'.length, url.indexOf('?')));
  });
  expect(endings(await run(cloud, { dataFolder: await bucket(folder) }))).toEqual(['passed']);
  expect(readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile())).toEqual([]);
});

test('an upload whose response is lost is deleted too', async () => {
  const folder = newFolder();
  const dataFolder = await bucket(folder, { losesResponse: true });
  expect(endings(await run(await tidb((path) => path), { dataFolder }, first))).toEqual([
    expect.stringMatching(/^failed cannot upload /),
  ]);
  expect(readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile())).toEqual([]);
});

test('a rejected upload fails the test with its status and the right region, and without credentials', async () => {
  const dataFolder = await bucket(newFolder(), { status: 301 });
  expect(endings(await run(await tidb((path) => path), { dataFolder }, first))).toEqual([
    expect.stringMatching(
      /^failed cannot upload \S+\/rows.csv: HTTP 301 Moved; add region=eu-west-1 to the bucket's URL$/,
    ),
  ]);
});
