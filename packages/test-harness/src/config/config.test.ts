import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { parseConfig, readConfigFile } from './config-file.js';
import { resolveConfig } from './resolve-config.js';
import type { Given } from './resolve-config.js';
import { chooseServer } from './server-choice.js';
import { allSettings, runSettings, serverSettings } from './settings.js';
import { describeConfig, generateConfig } from './show-config.js';

function given(parts: Partial<Given>): Given {
  return { flags: {}, environment: {}, ...parts };
}

describe("a module's flag", () => {
  const parse = (schema: z.ZodType, value: unknown): unknown =>
    resolveConfig({ n: { flag: '--n <n>', about: '', schema } }, given({ flags: { n: value } })).values.n;

  test.each<[unknown, unknown, z.ZodType]>([
    ['-7.5', -7.5, z.number()],
    ['007', '007', z.union([z.number(), z.string()])],
    ['2', 2, z.literal([1, 2])],
    ['9007199254740993', 9_007_199_254_740_993n, z.bigint()],
    ['0', false, z.boolean()],
    [['1', '2'], [1, 2], z.array(z.number())],
  ])('converts %j to the type of its schema', (written, value, schema) => {
    expect(parse(schema, written)).toEqual(value);
  });

  test.each([
    ['', 'expected number'],
    ['many', 'expected number'],
    ['1.5', 'expected int'],
    ['11', '<=10'],
  ])('rejects %j', (written, message) => {
    expect(() => parse(z.number().int().max(10), written)).toThrow(new RegExp(`^--n: .*${message}`));
  });
});

describe('configuration', () => {
  test('the first source that has a setting wins, even if its value equals the default', () => {
    const file = { name: 'c.toml', content: parseConfig('c.toml', '[run]\nworkers = 7\nrepeat = 3\nseed = 5\n') };
    const all = given({ flags: { 'run.workers': '4' }, file });
    const { values, written } = resolveConfig(runSettings, all, allSettings);
    expect(values).toMatchObject({ 'run.workers': 4, 'run.repeat': 3, 'run.seed': 5, 'run.timeout': 60_000 });
    expect([...written].slice(0, 3).map(([key, { source }]) => `${key} ${source}`)).toEqual([
      'run.workers flag',
      'run.repeat file',
      'run.order default',
    ]);
  });

  test('every problem is a line with the name of its source', () => {
    const content = { run: { worker: 1, order: 'up' }, server: 3, speed: 9 };
    const all = given({
      flags: { 'run.workers': '0' },
      environment: { TIDB_PORT: 'none', TIDB_HOST: '' },
      file: { name: 'c.json', content },
    });
    expect(() => resolveConfig(allSettings, all)).toThrow(
      [
        'c.json: unknown key run.worker; available keys: tags, withoutTags, tests, shard, rerun, workers, repeat, order, seed, timeout, duration, scale, keepSchemas, dataFolder, serverDataFolder, compare, record, writeAnswers, dryRun, allow, interleavings, allOrders, against, againstPasswordFile, targetSet, againstSet, maxOrders',
        'c.json: server must be a table of settings',
        'c.json: unknown key speed; available keys: target, server, run, python, output, monitor, data, log, workload, cluster, fuzz',
        'TIDB_HOST: must be a non-empty string',
        'TIDB_PORT: must be an integer from 1 to 65535, got none',
        '--workers: must be an integer from 1 to 256, got "0"',
        'c.json: run.order: must be listed or random, got up',
      ].join('\n'),
    );
    expect(() => parseConfig('c.toml', 'a = 1\nb = = 2\n')).toThrow(/^c\.toml: line 2, column \d+: /);
    expect(() => parseConfig('c.yaml', '')).toThrow('c.yaml: must end in .toml or .json');
  });

  test.each([
    ['{"run":{},\n "run":{}}', 'c.json: line 2, column 2: duplicate key run'],
    ['{"run":{"seed":1,}}', 'c.json: line 1, column 18: property name expected'],
    ['// mine\n{}', 'c.json: line 1, column 1: invalid comment token'],
    ['', 'c.json: line 1, column 1: value expected'],
  ])('%j is rejected with the position of the error', (text, why) => {
    expect(() => parseConfig('c.json', text)).toThrow(why);
  });

  test.each(['utf8', 'utf16le'] as const)(
    'reads a file in %s with a byte order mark, and trims a host name',
    async (encoding) => {
      const folder = mkdtempSync(join(tmpdir(), 'harness-config-'));
      const name = join(folder, 'c.json');
      writeFileSync(name, Buffer.from('\ufeff{"server":{"host":" db "}}', encoding));
      const file = await readConfigFile(name);
      rmSync(folder, { recursive: true });
      expect(resolveConfig(serverSettings, given({ file })).values['server.host']).toBe('db');
    },
  );

  test.each<[name: string, parts: Partial<Given>, server: unknown]>([
    ['nothing', {}, { given: false, options: { host: '127.0.0.1', port: 4000, user: 'root' } }],
    [
      'the variables of the environment',
      { environment: { TIDB_HOST: 'db:4001', TIDB_USER: 'u', TIDB_PASSWORD: '', TIDB_DATABASE: 'd' } },
      { given: true, options: { host: 'db', port: 4001, user: 'u', password: '', database: 'd' } },
    ],
    [
      'a target, with its omitted parts from the environment',
      {
        flags: { target: 'mysql://me@db/shop' },
        environment: { TIDB_HOST: 'other', TIDB_PASSWORD: 'p', TIDB_USER: 'u' },
      },
      { given: true, options: { host: 'db', port: 3306, user: 'me', password: 'p', database: 'shop' } },
    ],
    [
      'a flag beside a target of the environment',
      { flags: { 'server.port': '5' }, environment: { TIDB_URL: 'tidb://db' } },
      { options: { host: 'db', port: 5, user: 'root' } },
    ],
    [
      'a host with higher precedence than the target',
      { flags: { 'server.host': '[::1]:7' }, environment: { TIDB_URL: 'tidb://db/x' } },
      { options: { host: '::1', port: 7, database: undefined } },
    ],
    [
      'an etcd with a user',
      { flags: { target: 'etcd://me@a' }, environment: { TIDB_PASSWORD: 'p', TIDB_USER: 'u' } },
      { kind: 'etcd', addresses: ['a:2379'], login: { user: 'me', password: 'p' } },
    ],
    [
      'an etcd with flags for the user',
      { flags: { target: 'etcd://a', 'server.password': 'p' } },
      { login: { user: 'root', password: 'p' } },
    ],
    ['a recording', { flags: { target: 'replay:run.json' } }, { kind: 'replay', file: 'run.json' }],
  ])('chooses the server, given %s', (_, parts, server) => {
    expect(chooseServer(resolveConfig(serverSettings, given(parts)))).toMatchObject(server as object);
  });

  test.each([
    [
      { target: 'db:4000' },
      '--target: address must look like mysql://user@host:port/database (or mariadb://, tidb://), tikv://pd:2379, etcd://host:2379 or replay:FILE',
    ],
    [{ target: 'tidb://db', 'server.host': 'db' }, '--target and --host both name a server: use only one of them'],
    [{ target: 'replay:' }, '--target: replay: needs a file, as in replay:run.json'],
  ])('%j is rejected', (flags, why) => {
    expect(() => chooseServer(resolveConfig(serverSettings, given({ flags })))).toThrow(why);
  });

  test('printed and generated configurations contain no secret, and a generated file can be read back', () => {
    const all = given({
      flags: { target: 'mysql://me:hunter2@db/shop', 'run.tags': 'a,b', 'run.keepSchemas': true },
      environment: { TIDB_PASSWORD: 'hunter2' },
    });
    const config = resolveConfig(allSettings, all);
    const printed = describeConfig(allSettings, config).join('\n');
    expect(printed).toContain('target = "mysql://me:***@db/shop"');
    expect(printed).toMatch(/server\.password = \*\*\* +# TIDB_PASSWORD/);
    for (const format of ['toml', 'json'] as const) {
      const text = generateConfig(allSettings, config, format);
      if (format === 'toml') expect(text).toMatch(/# false: Do not prompt .*\npasswordPrompt = true/);
      expect(`${printed}${text}`).not.toContain('hunter2');
      const file = { name: `c.${format}`, content: parseConfig(`c.${format}`, text) };
      const again = resolveConfig(allSettings, given({ file }));
      expect(again.values).toEqual({ ...config.values, target: 'mysql://me@db/shop', 'server.password': undefined });
    }
  });
});
