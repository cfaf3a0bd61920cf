import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startImportServer } from '../../src/index.js';
import { programInFolder } from './program.js';

const { call, folder, write } = programInFolder();

const report = (count: number): string => `The count is wrong, even for Zoë.

\`\`\`
CREATE TABLE t (id INT);
-- session 1
mysql> INSERT INTO t VALUES (1), (2);
Query OK, 2 rows affected (0.00 sec)
-- session 2
mysql> SELECT COUNT(*) FROM t;
+---+
| n |
+---+
| ${count} |
+---+
\`\`\`
`;

function originalIn(written: string): string {
  return [...written.matchAll(/^#\| ?(.*)$/gm)].map(([, line]) => `${line}\n`).join('');
}

test('a dry run prints how the paste was parsed, and needs no server', async () => {
  write('dry.md', report(1));
  expect(await call('run @dry.md --dry-run --target replay:@missing.jsonl')).toEqual({
    code: 0,
    lines: [
      join(folder, 'dry.md'),
      'Sessions: session1, session2',
      "Collation: the server's default",
      'Setup:',
      '  line 4       setup: CREATE TABLE t (id INT)',
      'Order:',
      '  line 6       session1: INSERT INTO t VALUES (1), (2)',
      '                 reported on line 7: 2 changed',
      '  line 9       session2: SELECT COUNT(*) FROM t',
      '                 reported on line 10: 1',
      'Ignored:',
      '  line 1       prose',
    ],
  });
  expect(readFileSync(join(folder, 'dry.md'), 'utf8')).toBe(report(1));
  expect(await call('run txn --dry-run')).toEqual({
    code: 2,
    lines: [expect.stringContaining('takes only schedules')],
  });
});

test.each([
  [
    1,
    'Not reproduced: this server differs from the report in 1 of 2 results.\n  line 9 of the report, session2: SELECT COUNT(*) FROM t\n    the report has 1; this server gives 2',
  ],
  [2, 'Reproduced: this server agrees with the report in 2 of 2 results.'],
])(
  '--write-answers keeps a paste that reports a count of %i, and compares the results with the reported ones',
  async (count, comparison) => {
    await using server = await startImportServer();
    write('kept.md', report(count));
    const { code, lines } = await call('run @kept.md --write-answers', { TIDB_URL: server.url });
    expect([code, lines.join('\n')]).toEqual([0, expect.stringContaining(comparison)]);
    const written = readFileSync(join(folder, 'kept.md'), 'utf8');
    expect(written).toContain('\nsession2: SELECT COUNT(*) FROM t => 2\n');
    expect(written).toContain('\ncollation: utf8mb4_bin\nsetup: ');
    expect(originalIn(written)).toBe(report(count));
    expect(await call('run @kept.md --write-answers', { TIDB_URL: server.url })).toMatchObject({ code: 0 });
    expect(readFileSync(join(folder, 'kept.md'), 'utf8')).toBe(written);
  },
);

test.each([
  ['utf-8', (text: string) => Buffer.from(text)],
  ['utf-16le', (text: string) => Buffer.from(text, 'utf16le')],
  ['utf-16be', (text: string) => Buffer.from(text, 'utf16le').swap16()],
])(
  '--write-answers keeps the encoding (%s), the byte order mark and the CRLF line endings of a paste',
  async (encoding, encode) => {
    await using server = await startImportServer();
    const path = join(folder, 'WINDOWS.MD');
    writeFileSync(path, encode(`\uFEFF${report(2).replaceAll('\n', '\r\n')}`));
    expect(await call('run @WINDOWS.MD --write-answers', { TIDB_URL: server.url })).toMatchObject({ code: 0 });
    const written = new TextDecoder(encoding, { ignoreBOM: true, fatal: true }).decode(readFileSync(path));
    expect(written).toMatch(/^\uFEFF(?:.*\r\n)+$/);
    expect(originalIn(written)).toBe(report(2));
    expect(await call('run @WINDOWS.MD', { TIDB_URL: server.url })).toMatchObject({ code: 0 });
  },
);

test('a failure names the line of the paste', async () => {
  await using server = await startImportServer();
  const broken = report(1).replace('CREATE TABLE t (id INT);', 'INSERT INTO missing VALUES (1);');
  write('broken.md', broken);
  const { code, lines } = await call('run @broken.md --write-answers', { TIDB_URL: server.url });
  expect([code, lines.join('\n')]).toEqual([1, expect.stringMatching(/line 4: expected done, got error 1146/)]);
  expect(lines.join('\n')).toContain('Not compared: line 4 fails with an error that the report does not show');
  expect(readFileSync(join(folder, 'broken.md'), 'utf8')).toBe(broken);
});

test.each([
  ['n', 'Reproduced: this server agrees with the report in 1 of 1 result.\n  line 4 of the report, session1: SELECT'],
  ['total', 'Not compared: no result in the report could be checked.'],
])("a grid without a statement is matched by the server's columns: %s", async (column, comparison) => {
  await using server = await startImportServer();
  const steps = '```\nCREATE TABLE t (n INT);\nINSERT INTO t VALUES (4);\nSELECT n FROM t;\n```';
  write('lone.md', `${steps}\n### What did you see instead\n+-+\n| ${column} |\n+-+\n| 4 |\n+-+\n`);
  const { code, lines } = await call('run @lone.md --write-answers', { TIDB_URL: server.url });
  expect([code, lines.join('\n')]).toEqual([0, expect.stringContaining(comparison)]);
});

test('the sandbox names the line of the paste, before any server is contacted', async () => {
  write('users.md', report(1).replace('INSERT INTO t VALUES (1), (2)', 'DROP USER ann'));
  let connections = 0;
  await using server = createServer((socket) => {
    connections++;
    socket.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  expect(await call(`run @users.md --write-answers --target mysql://root@127.0.0.1:${port}`)).toEqual({
    code: 2,
    lines: [expect.stringMatching(/users\.md: line 6: .*--allow accounts/)],
  });
  expect(connections).toBe(0);
  const dry = await call('run @users.md --dry-run');
  expect([dry.code, dry.lines.at(-1)]).toEqual([2, expect.stringMatching(/^ {2}line 6: rejected: /)]);
  expect(await call('run @users.md --dry-run --allow accounts')).toMatchObject({ code: 0 });
});

test('a run lists the lines between the steps that it did not use', async () => {
  await using server = await startImportServer();
  write('unused.md', report(2).replace('-- session 2', '-- restart the proxy here\n-- session 2'));
  const dry = await call('run @unused.md --dry-run');
  expect(dry.lines.at(-1)).toBe('  line 8       a comment: -- restart the proxy here');
  const { code, lines } = await call('run @unused.md --write-answers', { TIDB_URL: server.url });
  expect([code, lines.join('\n')]).toEqual([
    0,
    expect.stringContaining('were not used:\n  line 8       a comment: -- restart the proxy here\n'),
  ]);
});
