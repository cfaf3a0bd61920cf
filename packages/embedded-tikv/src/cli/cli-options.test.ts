import { describe, expect, test } from 'vitest';
import { parseCli } from './cli-options.js';

const parse = (line: string) => parseCli(line === '' ? [] : line.split(' '), '1.2.3');

describe('command line', () => {
  test.each([
    ['', { addressing: 'port' }, false],
    ['--pds 3 --stores 5 --regions 4', { pds: 3, stores: 5, regions: 4 }, false],
    ['--pd-addr 127.0.0.1:2379', { pdAddress: '127.0.0.1:2379', host: '127.0.0.1' }, false],
    ['--pd-addr [::1]:0', { pdAddress: '[::1]:0', host: '[::1]' }, false],
    ['--tikv-version 7.5', { version: '7.5' }, false],
    ['--tikv-version v8.5.7', { version: '8.5' }, false],
    ['--split-default-keyspace', { splitDefaultKeyspace: true }, false],
    ['--api-version 2', { apiVersion: 2 }, false],
    ['--gc-life-time-ms 10000', { gcLifeTimeMs: 10_000 }, false],
    ['--api-version v1ttl', { apiVersion: 'v1ttl' }, false],
    ['--api-version 1 --enable-ttl --split-keys 100 --admin', { apiVersion: 1, enableTtl: true, splitKeys: 100 }, true],
  ])('%s', (line, cluster, admin) => {
    expect(parse(line)).toMatchObject({ cluster, admin });
  });

  test("omitted flags use the cluster's defaults", () => {
    const options = parse('');
    expect(
      'cluster' in options ? Object.entries(options.cluster).filter(([, value]) => value !== undefined) : [],
    ).toEqual([['addressing', 'port']]);
  });

  test.each([
    ['--bogus', "unknown option '--bogus'"],
    ['--store 3', "unknown option '--store'"],
    ['--stores three', "argument 'three' is invalid"],
    ['--stores -1', "argument '-1' is invalid"],
    ['--stores', 'argument missing'],
    ['--pd-addr 2379', 'Expected host:port'],
    ['--pd-addr 127.0.0.1:99999', 'Expected host:port'],
    ['--api-version 3', 'Expected v1, v1ttl or v2'],
    ['--tikv-version 8.5.0', 'Expected one of 6.5, 7.1, 7.5, 8.1, 8.5, main'],
    ['extra', 'too many arguments'],
  ])('%s is rejected with a one-line error', (line, text) => {
    const exit = parse(line);
    expect(exit).toMatchObject({ exitCode: 1, text: expect.stringContaining(text) });
    expect('text' in exit ? exit.text.trimEnd().split('\n') : []).toHaveLength(1);
  });

  test('--help and --version are not errors', () => {
    expect(parse('--version')).toEqual({ exitCode: 0, text: '1.2.3\n' });
    expect(parse('--help')).toMatchObject({ exitCode: 0, text: expect.stringContaining('--split-keys <n>') });
  });
});
