import { readdirSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { programInFolder } from './program.js';
import { testModule } from './test-module.js';

const { call, folder, write } = programInFolder();
const recording = join(import.meta.dirname, '../../../sql-test/test/recordings/mariadb-10.11.jsonl');

describe('bad input is one clear line and exit code 2', () => {
  write('broken.toml', '[server]\nhots = 1\n');
  write('broken.js', 'import "./missing.js";\n');
  write('empty.js', 'export const a = 1;\n');
  write('empty.py', '');
  write('twice.js', testModule('D01'));
  write('not.json', '{');
  write('others.json', '{"kind":"tests","format":1,"seed":1,"replay":"run @own.js","tests":[{"id":"own-1"}]}');

  test.each([
    ['run nothing', 'unknown suite nothing; available: ddl, scale, txn, import'],
    ['run --tests nowhere', 'no test has "nowhere" in its ID or title; "tikv-harness list" shows all tests'],
    ['run --tags nothing', 'unknown tag nothing; available: '],
    ['run ddl --tests T04', 'no test matches this combination of suites, tags and names'],
    ['run --shard 3/2', '--shard: must be INDEX/COUNT with INDEX from 1 to COUNT, such as 2/3, got "3/2"'],
    ['run --order up', '--order: must be listed or random, got up'],
    ['run --speed 9', "error: unknown option '--speed'"],
    ['run --target 127.0.0.1', '--target: address must look like mysql://'],
    [
      'run --target mysql://127.0.0.1:CLOSED',
      'cannot connect to 127.0.0.1:CLOSED: start the server, or check --target',
    ],
    ['run --target replay:@none', 'none cannot be read (ENOENT)'],
    ['run --target replay:@not.json', 'not.json: line 1 of the recording is not valid JSON'],
    ['run --rerun-failures @not.json', 'not.json is not a result file written by "run --json"'],
    ['run --compare @not.json', '--compare: '],
    ['run --compare @others.json', 'tests came from files; pass them again, as in: run @own.js'],
    ['run --compare @others.json --seed 2', '--seed: '],
    ['compare @not.json @not.json', 'not.json is not a result file written by "run --json"'],
    ['compare @others.json', "error: missing required argument 'after'"],
    ['run --config @broken.toml', 'broken.toml: unknown key server.hots; available keys: host, port'],
    ['list --log-file @not.json/x', '--log-file: '],
    ['list --log-level loud', '--log-level: must be debug, info, warn or error, got loud'],
    ['run --config @none.toml', 'none.toml cannot be read (ENOENT)'],
    ['run --json @not.json/x', '--json: '],
    ['run @broken.js', 'broken.js cannot be loaded: Cannot find module'],
    ['run @empty.js', 'empty.js exports no test: export the result of defineTest'],
    ['list ddl @twice.js', 'two tests have the ID D01'],
    ['python @none.py', 'none.py does not exist'],
    ['report @not.json', 'not.json cannot be read: '],
    ['isolation XX', 'unknown level XX; available: RU, RC, RR, SI, SER'],
    ['isolation --target tikv://pd', '--target: SQL tests need a SQL server, such as tidb://'],
    ['workload', "error: missing required argument 'name'"],
    ['workload nothing', 'unknown workload nothing; available: A, B, C'],
    [
      'workload register',
      'register needs a SQL server, such as --target tidb://root@127.0.0.1:4000; these workloads need none: A, B',
    ],
    [
      'workload nothing --port CLOSED',
      'unknown workload nothing for SQL; available: bank, append, rw-register, register',
    ],
    ['workload bank --prepare x', '--prepare: applies only to SQL servers'],
    ['workload bank --port CLOSED --mode txn', '--mode: applies only to TiKV'],
    ['workload bank --port CLOSED --ca ca.pem', '--ca: ca.pem cannot be read (ENOENT)'],
    ['workload bank --target etcd --user me', '--user: applies only to SQL servers and etcd://host:port'],
    ['workload bank --target tikv://pd --password p', '--password: applies only to SQL servers and etcd://host:port'],
    ['run --target etcd://a --database d', '--database: applies only to SQL servers'],
    ['workload bank --port CLOSED --faults kill-server', '--faults: kill-server needs --start'],
    ['workload bank --port CLOSED --start false', '--start: the command exited; its last output:'],
    ['workload bank --target etcd://127.0.0.1:CLOSED --start false', '--start: the command exited; its last output:'],
    ['workload counter --target mysql://127.0.0.1:CLOSED', 'cannot connect to 127.0.0.1:CLOSED'],
    ['workload nothing --target etcd', 'unknown workload nothing for etcd; available: A, B'],
    [
      'workload bank --target etcd --faults fire',
      '--faults: unknown fault "fire" for an embedded cluster; available: none, all, kill-leader',
    ],
    [
      'workload bank --port CLOSED --faults fire',
      'unknown fault "fire" for a real server; available: none, all, reset-connections',
    ],
    ['workload bank --target tikv://pd --faults split', 'unknown fault "split" for a real server'],
    ['workload bank --target tikv://a:b', '--target: must be comma-separated host:port addresses, got "a:b"'],
    ['workload bank --target etcd --keyspace ks', '--keyspace: applies only to TiKV, but the target is etcd'],
    ['workload bank --target replay:@x', '--target: a workload cannot run on a recording'],
    [
      'workload bank --target etcd://127.0.0.1:CLOSED',
      'cannot connect to etcd at 127.0.0.1:CLOSED: check that --target',
    ],
    ['run --target etcd://127.0.0.1:CLOSED', 'cannot connect to etcd at 127.0.0.1:CLOSED: check that --target'],
    ['run ddl --target etcd', 'unknown suite ddl for etcd; available: workloads'],
    ['run --target etcd --record @x', '--record: applies only to SQL tests, but --target is a TiKV or etcd cluster'],
    ['run --target etcd --workers 2', '--workers: workloads run one at a time'],
    ['run --target etcd --tags ddl', 'unknown tag ddl; available: raw, txn'],
    ['run --target tikv --tests nothing', 'no test has "nothing" in its ID or title'],
    ['run --target etcd --duration 1s --scale 1', '--scale: cannot be combined with --duration'],
    ['run --target tikv --shard 3/2', '--shard: must be INDEX/COUNT'],
    ['run --target tikv://a --ca none.pem', '--ca: none.pem cannot be read (ENOENT)'],
    [
      'run --target tikv://a --cert @not.json',
      '--key: the client certificate (--cert) and its key (--key) must be given together',
    ],
    ['run --port CLOSED --ca ca.pem', '--ca: ca.pem cannot be read (ENOENT)'],
    ['run txn --port CLOSED --write-answers', '--write-answers: needs a schedule file'],
    ['run txn --port CLOSED --duration 1s', '--duration: applies only to the "workloads" suite, which is not selected'],
    [
      `run txn --target replay:${recording} --scale 0.5`,
      '--scale: the recording was made with 1 and cannot replay another value',
    ],
    [`run txn --target replay:${recording} --user me`, '--user: applies only to servers, but --target is a recording'],
    ['cluster etcd --api-version 1', '--api-version: applies only to TiKV'],
    ['config validate @not.json --port CLOSED', '--port: has no effect, because validate checks only the file'],
    ['python @empty.py --tls required', '--tls: needs a server; specify one with --target'],
    ['cluster redis', 'cluster: choose tikv or etcd, not redis'],
    ['config look', 'config: use print, generate [file] or validate <file>'],
    ['generate-data @none/x --rows 1', 'x cannot be written (ENOENT)'],
    ['fly', "error: unknown command 'fly'"],
  ])('%s', async (words, line) => {
    const { code, lines } = await call(words);
    expect(code).toBe(2);
    expect(lines[0]).toContain(line);
    expect(lines.join('\n')).not.toMatch(/\n {4}at /);
  });

  test.each([
    ['1045', 'Access denied', 'denied the login of root (Access denied): check --user, and --password'],
    ['1049', 'Unknown database', 'has no schema shop: create it, or choose another with --database'],
  ])('a server that responds with %s %s', async (code, message, line) => {
    const { createServer: createSqlServer } = await import('mysql2');
    const server = createSqlServer((connection) => {
      const authCallback = (_: object, done: (error: null, refusal: object) => void): void =>
        done(null, { message, code: Number(code) });
      const greeting = { protocolVersion: 10, serverVersion: '8.0.11-TiDB-v8.5.0', connectionId: 1, statusFlags: 2 };
      connection.serverHandshake({ ...greeting, characterSet: 8, capabilityFlags: 0xffffff, authCallback });
    });
    const { _server: socket } = server as unknown as { _server: Server };
    await new Promise<void>((resolve) => socket.listen(0, '127.0.0.1', resolve));
    const ended = await call(`run --port ${(socket.address() as AddressInfo).port} --database shop`);
    await new Promise((resolve) => socket.close(resolve));
    expect([ended.code, ended.lines.length]).toEqual([2, 1]);
    expect(ended.lines[0]).toContain(line);
  });

  test.each(['run', 'demo', 'workload bank'])('%s does not echo a password given as -pPASSWORD', async (command) => {
    const { code, lines } = await call(`${command} -pS3cret'x`);
    expect([code, lines[0]]).toEqual([
      2,
      "error: unknown option '-p'. Pass a password with --password-file or TIDB_PASSWORD",
    ]);
    expect(lines.join()).not.toContain('S3cret');
  });

  test('no empty result file is left behind', async () => {
    const { code } = await call(
      'run --target mysql://root@127.0.0.1:CLOSED --json @left.json --junit @left.xml --report @left.html',
    );
    expect([code, readdirSync(folder).filter((name) => name.startsWith('left'))]).toEqual([2, []]);
  });

  test('a server that closes the connection immediately', async () => {
    const server = createServer((socket) => socket.destroy());
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { code, lines } = await call(`run --port ${(server.address() as AddressInfo).port}`);
    await new Promise((resolve) => server.close(resolve));
    expect([code, lines.length]).toEqual([2, 1]);
    expect(lines[0]).toContain('closed the connection before the login');
  });
});
