import { resolve } from 'node:path';
import { labelOf, networkFaultNames } from '@tikv-client/workloads/internal';
import { describe, expect, test } from 'vitest';
import { isUsageError } from '../../src/cli/usage-error.js';
import { apiVersionOf, modesOf } from '../../src/run/options.js';
import { selectWorkloads } from '../../src/run/selection.js';
import { planDemo } from './plan-of.js';

describe('flags', () => {
  test('defaults', async () => {
    expect(await planDemo('')).toMatchObject({
      login: undefined,
      replay: 'tikv-harness demo --seed 1',
      options: {
        records: 1000,
        accounts: 200,
        valueBytes: 100,
        concurrency: 64,
        seed: 1,
        stores: 3,
        regions: 4,
        maxHistory: 1_500_000,
        callTimeoutMs: 15_000,
      },
    });
  });

  test('everything set', async () => {
    const flags =
      '--workloads a,F --records 50 --duration 1.5s --operations 9 --value-size 64 --concurrency 8 --seed 7 --faults split,stop-store --json f.json --report r.html';
    expect(await planDemo(flags)).toMatchObject({
      outputs: { json: resolve('f.json'), report: resolve('r.html') },
      options: {
        workloads: ['A', 'F'],
        records: 50,
        durationMs: 1500,
        operations: 9,
        valueBytes: 64,
        concurrency: 8,
        seed: 7,
        faults: ['split', 'stop-store'],
      },
    });
    expect(await planDemo('--pd a:2379,[::1]:2379')).toMatchObject({
      options: { pd: ['a:2379', '[::1]:2379'] },
    });
    expect(await planDemo('--target tikv://a,b:1')).toMatchObject({
      options: { pd: ['a:2379', 'b:1'] },
    });
    expect(await planDemo('--target etcd://a')).toMatchObject({ options: { etcd: ['a:2379'] } });
    expect(await planDemo('--target etcd://me:p%40ss@a,b')).toMatchObject({
      options: { etcd: ['a:2379', 'b:2379'] },
      login: { user: 'me', password: 'p@ss' },
    });
    const login = ['--target', 'etcd://me:old@a', '--password', 'new'];
    expect(await planDemo(login.join(' '))).toMatchObject({ login: { user: 'me', password: 'new' } });
    expect(await planDemo('--duration 2m')).toMatchObject({ options: { durationMs: 120_000 } });
  });

  test.each([
    ['--records 0', '--records: '],
    ['--records many', '--records: must be an integer from 1 to 10000000, got many'],
    ['--records -5', '--records'],
    ['--duration 5', '--duration: must be a duration such as 500ms'],
    ['--duration 1ms', '--duration: '],
    ['--operations 1.5', '--operations: must be an integer from 1 to 1000000000, got "1.5"'],
    ['--value-size 4', '--value-size: '],
    ['--concurrency 100000', '--concurrency: '],
    ['--seed x', '--seed: must be an integer'],
    ['--faults fire', '--faults: unknown fault "fire"'],
    ['--workloads AX', '--workloads: must be one of A, B, C'],
    ['--workloads bank --mode raw', '--workloads: bank: not available in mode raw'],
    ['--data nothing.jsonl', '--data: nothing.jsonl cannot be read (ENOENT)'],
    ['--data package.json', '--data: package.json must end in .jsonl, .csv or .tsv'],
    ['--pd no%where', '--pd: must be comma-separated host:port addresses, got "no%where"'],
    ['--pd a --target tikv://b', '--pd: cannot be combined with --target'],
    ['--target tikv://me@a', '--target: TiKV has no user accounts'],
    ['--target etcd://me:a/b@c', '--target: the part before the @ must be user or user:password'],
    ['--target tidb://a', '--target: the demo runs on tikv://pd1,pd2 or etcd://host:port'],
    [
      '--target etcd --faults split',
      '--faults: unknown fault "split" for an embedded cluster; available: none, all, kill-leader',
    ],
    ['--target etcd --api-version 1', '--api-version: applies only to TiKV, but the target is etcd'],
    [
      '--pd a:2379 --faults split',
      '--faults: unknown fault "split" for a real server; available: none, all, reset-connections',
    ],
    [
      '--pd a:2379 --faults kill-server',
      '--faults: kill-server needs --start, because the harness only signals a server that it started',
    ],
    ['--start etcd', '--start: needs --target with the address that the server will listen on'],
    ['--mode fast', '--mode: '],
    ['--pd a:2379 --mode both', '--mode: both needs API version 2'],
    ['--pd a:2379 --mode both --api-version 1', '--mode: both needs API version 2'],
    ['--mode both --api-version 1', '--mode: both needs API version 2'],
    ['--api-version 3', '--api-version: must be 1 or 2'],
    ['--pd a:2379 --keyspace ks', '--keyspace: needs --api-version 2'],
    ['--keyspace ks', '--keyspace: needs a real cluster'],
    ['--user me', '--user: applies only to --target etcd://host:port'],
    ['--target etcd --password p', '--password: applies only to --target etcd://host:port'],
    ['--target etcd://a --password-file none', '--password-file: none cannot be read (ENOENT)'],
    ['--pd a:2379 --stores 5', '--stores: applies only to an embedded cluster'],
    ['--target etcd --regions 5', '--regions: applies only to an embedded TiKV cluster'],
    ['--workloads bank --records 5', '--records: applies only to the workloads A to F'],
    ['--workloads A --accounts 5', '--accounts: applies only to the bank workload'],
    ['--accounts 1', '--accounts: '],
    ['--speed 9', "unknown option '--speed'"],
    ['--records', "option '--records <n>' argument missing"],
    ['extra', 'too many arguments'],
  ])('demo %s is a usage error', async (flags, message) => {
    const error = await planDemo(flags).catch((thrown: unknown) => thrown);
    expect(isUsageError(error) && error.message).toContain(message);
  });

  test('faults of a real cluster', async () => {
    const flags = '--target etcd://a --start etcd --faults all';
    expect(await planDemo(flags)).toMatchObject({
      options: { faults: [...networkFaultNames, 'kill-server', 'pause-server'], start: 'etcd' },
    });
  });

  test('--faults none can be combined with --pd', async () => {
    expect(await planDemo('--pd a:2379 --faults none')).toMatchObject({ options: { faults: [] } });
  });

  test.each([
    ['', 'raw,txn', 2],
    ['--mode raw', 'raw', 1],
    ['--mode txn', 'txn', 1],
    ['--mode txn --api-version 2', 'txn', 2],
    ['--api-version 1', 'raw', 1],
    ['--pd a:2379', 'raw', 1],
    ['--pd a:2379 --mode txn', 'txn', 1],
    ['--pd a:2379 --api-version 2', 'raw,txn', 2],
    ['--pd a:2379 --api-version 2 --keyspace ks --mode raw', 'raw', 2],
  ])('demo %s: mode %s, API version %d', async (flags, modes, apiVersion) => {
    const plan = await planDemo(flags);
    expect([modesOf(plan.options).join(), apiVersionOf(plan.options)]).toEqual([modes, apiVersion]);
  });

  test.each([
    ['', 'raw A,raw F,raw registers,txn bank,txn append,txn bookings,txn feed,txn registers,txn A,txn F'],
    ['--pd a:2379 --mode txn', 'txn bank,txn append,txn bookings,txn registers,txn A,txn F'],
    ['--pd a:2379 --mode txn --workloads bank,feed', 'txn bank,txn feed'],
    ['--pd a:2379 --mode txn --api-version 2', 'txn bank,txn append,txn bookings,txn feed,txn registers,txn A,txn F'],
    ['--target etcd --mode txn', 'txn bank,txn append,txn registers,txn A,txn F'],
    ['--mode raw', 'raw A,raw F,raw registers'],
    ['--workloads append,ce', 'raw C,raw E,txn append,txn C,txn E'],
    [
      '--workloads all --mode txn',
      'txn bank,txn append,txn bookings,txn serializable-append,txn feed,txn registers,txn rw-register,txn set,txn sequential,txn long-fork,txn monotonic,txn counter,txn A,txn B,txn C,txn D,txn E,txn F',
    ],
    [
      '--workloads all --mode txn --pd a:2379',
      'txn bank,txn append,txn bookings,txn serializable-append,txn registers,txn rw-register,txn set,txn sequential,txn long-fork,txn monotonic,txn counter,txn A,txn B,txn C,txn D,txn E,txn F',
    ],
  ])('demo %s runs %s', async (flags, names) => {
    const plan = await planDemo(flags);
    expect(selectWorkloads(plan.options).map(labelOf).join()).toBe(names);
  });

  test.each([
    '',
    '--seed 7 --mode txn --workloads bank,A --faults none --duration 500ms --records 10 --timeout 1s --stores 5',
    '--target etcd --seed 3',
    '--target etcd://a:1 --start etcd --faults kill-server,lost-answers',
    '--pd a:2379,b:2379 --api-version 2 --keyspace ks --operations 9',
  ])('demo %s: its replay command gives the same options', async (flags) => {
    const { options, replay } = await planDemo(flags);
    expect((await planDemo(replay.replace('tikv-harness demo ', ''))).options).toEqual(options);
  });

  test('the variables that name a SQL server do not redirect the demo', async () => {
    const environment = { TIDB_URL: 'etcd://a', TIDB_USER: 'me', TIDB_PASSWORD: 'p', TIDB_PASSWORD_FILE: 'none' };
    const { options, login } = await planDemo('', environment);
    expect([options, login]).toEqual([(await planDemo('')).options, undefined]);
  });
});
