import { labelOf, networkFaultNames } from '@tikv-client/workloads/internal';
import { describe, expect, test } from 'vitest';
import { apiVersionOf, modesOf } from '../run/options.js';
import { replayCommand } from '../run/replay.js';
import { selectWorkloads } from '../run/selection.js';
import { parseFlags } from './parse-flags.js';

describe('flags', () => {
  test('defaults', async () => {
    expect(await parseFlags(['demo'])).toEqual({
      kind: 'demo',
      json: undefined,
      report: undefined,
      log: {},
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
    expect(await parseFlags(['demo', ...flags.split(' ')])).toMatchObject({
      kind: 'demo',
      json: 'f.json',
      report: 'r.html',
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
    expect(await parseFlags(['demo', '--pd', 'a:2379,[::1]:2379'])).toMatchObject({
      options: { pd: ['a:2379', '[::1]:2379'] },
    });
    expect(await parseFlags(['demo', '--target', 'tikv://a,b:1'])).toMatchObject({
      options: { pd: ['a:2379', 'b:1'] },
    });
    expect(await parseFlags(['demo', '--target', 'etcd://a'])).toMatchObject({ options: { etcd: ['a:2379'] } });
    expect(await parseFlags(['demo', '--target', 'etcd://me:p%40ss@a,b'])).toMatchObject({
      options: { etcd: ['a:2379', 'b:2379'] },
      login: { user: 'me', password: 'p@ss' },
    });
    const login = ['--target', 'etcd://me:old@a', '--password', 'new'];
    expect(await parseFlags(['demo', ...login])).toMatchObject({ login: { user: 'me', password: 'new' } });
    expect(await parseFlags(['demo', '--duration', '2m'])).toMatchObject({ options: { durationMs: 120_000 } });
  });

  test.each([
    ['--records 0', '--records: '],
    ['--records many', '--records: "many" is not a whole number'],
    ['--records -5', '--records'],
    ['--duration 5', '--duration: "5" is not a time'],
    ['--duration 1ms', '--duration: '],
    ['--operations 1.5', '--operations: "1.5" is not a whole number'],
    ['--value-size 4', '--value-size: '],
    ['--concurrency 100000', '--concurrency: '],
    ['--seed x', '--seed: "x"'],
    ['--faults fire', '--faults: "fire" is no fault'],
    ['--workloads AX', '--workloads: must be of A, B, C'],
    ['--workloads bank --mode raw', '--workloads: bank: not in mode raw'],
    ['--data nothing.jsonl', '--data: nothing.jsonl cannot be read (ENOENT)'],
    ['--data package.json', '--data: package.json must end in .jsonl, .csv or .tsv'],
    ['--pd no%where', '--pd: must be host:port with commas between them, not "no%where"'],
    ['--pd a --target tikv://b', '--pd: --target names a cluster already'],
    ['--target tikv://me@a', '--target: TiKV knows no users'],
    ['--target etcd://me:a/b@c', '--target: before the @ there must be user or user:password'],
    ['--target tidb://a', '--target: the main job runs on tikv://pd1,pd2 and etcd://host:port'],
    [
      '--target etcd --faults split',
      '--faults: "split" is no fault of an embedded cluster; known: none, all, kill-leader',
    ],
    ['--target etcd --api-version 1', '--api-version: is for TiKV, and etcd was chosen'],
    [
      '--pd a:2379 --faults split',
      '--faults: "split" is no fault of a real server; known: none, all, reset-connections',
    ],
    ['--pd a:2379 --faults kill-server', '--faults: kill-server needs --start with the command that starts the server'],
    ['--start etcd', '--start: needs --target with the address at which the server will answer'],
    ['--mode fast', '--mode: '],
    ['--pd a:2379 --mode both', '--mode: both needs API version 2'],
    ['--pd a:2379 --mode both --api-version 1', '--mode: both needs API version 2'],
    ['--mode both --api-version 1', '--mode: both needs API version 2'],
    ['--api-version 3', '--api-version: must be 1 or 2'],
    ['--pd a:2379 --keyspace ks', '--keyspace: needs --api-version 2'],
    ['--keyspace ks', '--keyspace: needs --pd'],
    ['--user me', '--user: is for --target etcd://host:port'],
    ['--target etcd --password p', '--password: is for --target etcd://host:port'],
    ['--target etcd://a --password-file none', '--password-file: none cannot be read (ENOENT)'],
    ['--pd a:2379 --stores 5', '--stores: is for an embedded cluster'],
    ['--target etcd --regions 5', '--regions: is for an embedded TiKV cluster'],
    ['--workloads bank --records 5', '--records: is for the workloads A to F'],
    ['--workloads A --accounts 5', '--accounts: is for the workload bank'],
    ['--accounts 1', '--accounts: '],
    ['--speed 9', "unknown option '--speed'"],
    ['--records', "option '--records <n>' argument missing"],
    ['extra', 'too many arguments'],
  ])('demo %s is refused with exit code 2', async (flags, message) => {
    const request = await parseFlags(['demo', ...flags.split(' ')]);
    expect(request).toMatchObject({ kind: 'exit', code: 2 });
    expect(request.kind === 'exit' ? request.text : '').toContain(message);
  });

  test('faults of a real cluster, and a log', async () => {
    const flags = '--target etcd://a --start etcd --faults all --log-file x.log --log-level debug';
    expect(await parseFlags(['demo', ...flags.split(' ')])).toMatchObject({
      options: { faults: [...networkFaultNames, 'kill-server', 'pause-server'], start: 'etcd' },
      log: { 'log.file': 'x.log', 'log.level': 'debug' },
    });
  });

  test('--faults none goes with --pd', async () => {
    expect(await parseFlags(['demo', '--pd', 'a:2379', '--faults', 'none'])).toMatchObject({ kind: 'demo' });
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
    const request = await parseFlags(['demo', ...flags.split(' ').filter((flag) => flag !== '')]);
    if (request.kind !== 'demo') throw new Error(request.kind);
    expect([modesOf(request.options).join(), apiVersionOf(request.options)]).toEqual([modes, apiVersion]);
  });

  test.each([
    ['', 'raw A,raw F,raw registers,txn bank,txn append,txn registers,txn A,txn F'],
    ['--mode raw', 'raw A,raw F,raw registers'],
    ['--workloads append,ce', 'raw C,raw E,txn append,txn C,txn E'],
    [
      '--workloads all --mode txn',
      'txn bank,txn append,txn registers,txn rw-register,txn set,txn sequential,txn long-fork,txn monotonic,txn counter,txn A,txn B,txn C,txn D,txn E,txn F',
    ],
  ])('demo %s runs %s', async (flags, names) => {
    const request = await parseFlags(['demo', ...flags.split(' ').filter((flag) => flag !== '')]);
    if (request.kind !== 'demo') throw new Error(request.kind);
    expect(selectWorkloads(request.options).map(labelOf).join()).toBe(names);
  });

  test.each([
    '',
    '--seed 7 --mode txn --workloads bank,A --faults none --duration 500ms --records 10 --timeout 1s --stores 5',
    '--target etcd --seed 3',
    '--target etcd://a:1 --start etcd --faults kill-server,lost-answers',
    '--pd a:2379,b:2379 --api-version 2 --keyspace ks --operations 9',
  ])('demo %s: the command that runs it again says the same', async (flags) => {
    const request = await parseFlags(['demo', ...flags.split(' ').filter((flag) => flag !== '')]);
    if (request.kind !== 'demo') throw new Error(request.kind);
    const again = replayCommand(request.options).split(' ').slice(1);
    expect(await parseFlags(again)).toEqual(request);
  });

  test('no command, an unknown one, and help', async () => {
    expect(await parseFlags([])).toMatchObject({ kind: 'exit', code: 2 });
    expect(await parseFlags(['--version'], '1.2.3')).toEqual({ kind: 'exit', code: 0, text: '1.2.3\n' });
    expect(await parseFlags(['test'])).toMatchObject({ kind: 'exit', code: 2 });
    const help = await parseFlags(['demo', '--help']);
    expect(help).toMatchObject({ kind: 'exit', code: 0 });
    expect(help.kind === 'exit' ? help.text : '').toContain('--faults <names>');
  });
});
