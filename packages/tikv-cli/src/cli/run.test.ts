import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { runTikvCommand } from './run.js';

/** No URL is set, so nothing here can open a connection. */
async function tikv(args: readonly string[], stdin = ''): Promise<{ code: number; stdout: string; stderr: string }> {
  const output = { stdout: '', stderr: '' };
  const code = await runTikvCommand(args, {
    stdin: Readable.from([Buffer.from(stdin)]),
    stdout: { write: (chunk) => void (output.stdout += String(chunk)) },
    stderr: { write: (chunk) => void (output.stderr += String(chunk)) },
    version: '1.2.3',
  });
  return { code, ...output };
}

test('help and the version go to stdout', async () => {
  expect(await tikv(['--version'])).toEqual({ code: 0, stdout: '1.2.3\n', stderr: '' });
  expect((await tikv(['--help'])).stdout).toMatch(/Keys:[^]*Cluster:[^]*Dumps:[^]*Exit codes:/);
  expect((await tikv(['help', 'dump'])).stdout).toMatch(/default: 1h[^]*Key range[^]*--url[^]*Examples:/);
});

test.each([
  [[], 'Usage: tikv'],
  [['health'], 'Set --url or TIKV_URL'],
  [['health', '--url', 'tikv://?x'], 'error: '],
  [['gte', 'a'], 'Did you mean get?'],
  [['get', 'a', 'b'], 'too many arguments'],
  [['scan', 'user/'], 'tikv scan --prefix user/'],
  [['set', 'a'], 'either as an argument or with --stdin'],
  [['del'], 'either a key or a range'],
  [['get', ''], 'the key is empty'],
  [['get', 'a', '--raw', '--at', '2026-01-31T12:00Z'], 'cannot be used with'],
  [['get', 'a', '--at', '1769860800'], 'not Unix time'],
  [['put', 'a'], 'either as an argument or with --stdin'],
  [['put', 'a', 'b', '--stdin'], 'either as an argument or with --stdin'],
  [['put', 'a', '--stdin'], 'the value is empty'],
  [['put', 'a', 'b', '--ttl', '1h'], '--ttl needs --raw'],
  [['delete', '--yes'], 'either a key or a range'],
  [['delete', 'a', '--prefix', 'b', '--yes'], 'either a key or a range'],
  [['delete', '--prefix', '', '--yes'], '--prefix is empty'],
  [['delete', '--start', 'a', '--end', '', '--yes'], '--end is empty'],
  [['delete', '--start', 'a', '--yes'], 'both --start and --end'],
  [['delete', '--all', '--prefix', 'a', '--yes'], 'cannot be used with'],
  [['scan', '--start', 'b', '--end', 'a'], 'must sort after'],
  [['scan', '--limit', '0'], 'positive integer'],
  [['scan', '--\x1b[2J'], String.raw`--\x1b[2J`],
  [['locks', '--limit', '10001'], 'at most 10000'],
  [['watch', 'a', '--prefix', 'b'], 'not both'],
  [['gc'], "'--keep <duration>' not specified"],
  [['dump', '-', '--resume'], 'needs a file'],
  [['dump', 'f', '--prefix', 'a', '--prefix', 'b'], 'given twice'],
  [['dump', 'f', '--prefix', '--resume'], '--prefix needs a value'],
  [['delete', '--start', '--raw', '--end', 'c', '--yes'], 'write --start=--raw'],
  [['dump', 'f', '--end', '--key-format=hex'], '--end needs a value'],
  [['dump', 'f', '--prefix', '-q', '--raw'], '--prefix needs a value'],
  // These are parsed, and only lack a URL.
  [['scan', '--prefix=--raw'], 'Set --url'],
  [['scan', '--prefix', '--other', '--raw'], 'Set --url'],
  [['scan', '--start', '-5', '--json'], 'Set --url'],
  [['put', '--', '--key-format', '--raw'], 'Set --url'],
  [['dump', 'f', '--raw', '--at', '2026-01-31T12:00Z'], 'cannot be used with'],
  [['dump', 'f', '--raw', '--hold-for', '1h'], 'cannot be used with'],
  [['watch', 'a', '--buffer', '256'], 'such as 256MiB'],
  [['watch', 'a', '--after', '1769860800'], 'not Unix time'],
  [['holds', '--remove', 'a', '--remove', 'b'], 'given twice'],
  [['restore', 'f', '--resume', '--overwrite'], 'cannot be used with'],
])('%j is a usage error', async (args, message) => {
  expect(await tikv(args)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(message) });
});

test('gc rejects a --keep below ten minutes, and the error suggests --force', async () => {
  expect(await tikv(['gc', '--keep', '9m'])).toMatchObject({ code: 5, stderr: expect.stringContaining('--force') });
});

test('a missing file is named, and errors are JSON on request', async () => {
  const { code, stderr } = await tikv(['restore', 'missing.dump', '--json']);
  const error = { error: 'missing.dump: no such file or directory', kind: 'failed', code: 'ENOENT' };
  expect([code, JSON.parse(stderr)]).toEqual([1, error]);
  expect(await tikv(['restore', '-', '--check'])).toMatchObject({ code: 6, stderr: 'error: stdin is empty\n' });
});
