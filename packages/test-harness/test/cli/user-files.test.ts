import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { startImportServer } from '../../src/index.js';
import { programInFolder } from './program.js';
import { testModule } from './test-module.js';

const { call, folder, write, statusLines } = programInFolder();
const recording = join(import.meta.dirname, '../../../sql-test/test/recordings/mariadb-10.11.jsonl');
const asWindowsSavesIt = (text: string): Buffer => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
const oneTest = '--tests T22 --scale 1';

describe('arguments', () => {
  test('the value of a flag is not loaded as a test file', async () => {
    write('own.mjs', testModule('own-1'));
    write('c.json', '{}');
    const flags = '--junit @out.txt --json=@out.md --report @out.js --log-file @log.txt -vc @c.json';
    expect(await call(`run ${flags} @own.mjs --target replay:${recording}`)).toMatchObject({
      lines: expect.arrayContaining([`junit: ${join(folder, 'out.txt')}`]),
    });
    expect(existsSync(join(folder, 'out.js'))).toBe(true);
    write('pw.txt', 'A: a password, not a schedule (');
    expect((await call('run txn --password-file @pw.txt --port CLOSED')).lines).toEqual([
      expect.stringContaining('cannot connect to 127.0.0.1:CLOSED'),
    ]);
  });

  test.each([
    '--least @absent.sql @own.mjs',
    '--least @absent.js @own.mjs',
    '@own.mjs --least @absent.txt',
    '-- @own.mjs',
  ])("the value of a module's flag is not loaded as a test file: list %s", async (words) => {
    write('own.mjs', testModule('own-1'));
    expect(await call(`list ${words}`)).toEqual({ code: 0, lines: [expect.stringMatching(/^own-1\t/)] });
  });

  test('a misspelt flag is reported, and its value is not read', async () => {
    expect((await call('run --pasword-file @absent.txt')).lines[0]).toContain("unknown option '--pasword-file'");
  });
});

describe('encodings and limits', () => {
  test.each([
    ['A.TOML', '[server]\ndatabase\u00a0=\u00a0"Jörg\u00a0B"\n'],
    ['A.JSON', '{\n\u00a0"server": { "database": "Jörg\u00a0B" } }\n'],
  ])('the configuration %s may be UTF-16 with non-breaking spaces', async (name, text) => {
    write(name, asWindowsSavesIt(text));
    expect((await call(`config print -c @${name}`)).lines).toContainEqual(
      expect.stringContaining('server.database = "Jörg\u00a0B"'),
    );
  });

  test('recordings and results may be UTF-16', async () => {
    write('wide.jsonl', asWindowsSavesIt(readFileSync(recording, 'utf8')));
    expect((await call(`run ${oneTest} --target replay:@wide.jsonl --json @result.json`)).code).toBe(0);
    write('wide.json', asWindowsSavesIt(readFileSync(join(folder, 'result.json'), 'utf8')));
    expect((await call('report @wide.json')).code).toBe(0);
    expect((await call('compare @result.json @wide.json')).code).toBe(0);
  });

  test('a schedule may be UTF-16 with non-breaking spaces and an upper-case extension', async () => {
    write('WIDE.TXT', asWindowsSavesIt("A:\u00a0SELECT\u00a0VERSION()\u00a0=>\u00a0'a\u00a0b'\n"));
    await using server = await startImportServer();
    const { lines } = await call('run @WIDE.TXT', { TIDB_URL: server.url });
    expect(lines.join('\n')).toContain("line 1: expected 'a\u00a0b', got '8.0.11-TiDB");
  });

  const readers = [
    ['list @f.txt', 'f.txt'],
    ['config print -c @f.toml', 'f.toml'],
    ['run txn --port CLOSED --password-file @f', 'f'],
    ['demo --target etcd://127.0.0.1:CLOSED --password-file @f', 'f'],
    ['run --target replay:@f.jsonl', 'f.jsonl'],
    ['report @f.json', 'f.json'],
  ];

  test.each(readers)('%s rejects Windows-1252 with line and cause', async (words, name) => {
    write(name, Buffer.from('\n"Jörg"', 'latin1'));
    const { code, lines } = await call(words);
    expect([code, lines[0]]).toEqual([2, expect.stringContaining(`${name}: line 2, column 3: invalid UTF-8`)]);
  });

  test.each([
    ['config print -c @f.json', 'f.json', '['.repeat(100_000), 'nested more than 64 levels deep'],
    ['list @f.sql', 'f.sql', `A: SELECT ${'('.repeat(201)}`, 'nested more than 200 levels deep'],
    ['report @f.json', 'f.json', '['.repeat(100_000), 'nested more than 64 levels deep'],
    ['config print -c @f.toml', 'f.toml', '#'.repeat(2 ** 20 + 1), 'larger than the limit of 1 MiB'],
    ['run txn --port CLOSED --password-file @f', 'f', 'x'.repeat(2 ** 16 + 1), 'larger than the limit of 64 KiB'],
  ])('%s enforces its limit (%#)', async (words, name, text, message) => {
    write(name, text);
    expect(await call(words)).toEqual({ code: 2, lines: [expect.stringContaining(message)] });
  });
});

test('a run reports each test on standard error when that is not a terminal', async () => {
  await call(`run ${oneTest} --repeat 2 --target replay:${recording}`);
  expect(statusLines).toEqual([expect.stringMatching(/^\[\d+ s\] ok +T22 /)]);
});

test('generate-data escapes formulas only on request', async () => {
  const phoneOf = async (flags: string): Promise<string | undefined> => {
    await call(`generate-data @people.csv --rows 1${flags}`);
    return readFileSync(join(folder, 'people.csv'), 'utf8').split('\n')[1]!.split(',')[3];
  };
  const plain = await phoneOf('');
  expect([plain, await phoneOf(' --escape-formulas')]).toEqual([expect.stringMatching(/^\+49/), `'${plain}`]);
});

test('control characters in a test reach the terminal as escapes', async () => {
  write('loud.mjs', testModule('own-1').replace('its own', String.raw`\x1b]0;title\x07 \x9b2J \u202e`));
  expect((await call('list @loud.mjs')).lines).toEqual([
    expect.stringContaining(String.raw`\x1b]0;title\x07 \x9b2J \u202e`),
  ]);
});
