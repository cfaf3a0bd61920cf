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
    ['run nothing', 'there is no suite nothing; known: ddl, scale, txn, import'],
    ['run --tests nowhere', 'no test has "nowhere" in its id or title; tikv-harness list shows all'],
    ['run --tags nothing', 'there is no tag nothing; known: '],
    ['run ddl --tests T04', 'no test is left: suites, tags and names shut each other out'],
    ['run --shard 3/2', '--shard: must be a part of several, as 2/3, not "3/2"'],
    ['run --order up', '--order: must be listed, random, not "up"'],
    ['run --speed 9', "error: unknown option '--speed'"],
    ['run --target 127.0.0.1', '--target: address must look like mysql://'],
    [
      'run --target mysql://127.0.0.1:1',
      'nobody answers at 127.0.0.1:1: start the server, or name another with --target',
    ],
    ['run --target mysql://host.invalid', 'there is no host host.invalid: check --target or --host'],
    ['run --target replay:@none', 'none cannot be read (ENOENT)'],
    ['run --target replay:@not.json', 'not.json: line 1 of the recording is not valid JSON'],
    ['run --rerun-failures @not.json', 'not.json is no result of run --json'],
    ['run --compare @not.json', '--compare: '],
    [
      'run --compare @others.json',
      '--compare: its tests are those of files, which have to be named again: run @own.js',
    ],
    ['run --compare @others.json --seed 2', '--seed: '],
    ['compare @not.json @not.json', 'not.json is no result of run --json'],
    ['compare @others.json', "error: missing required argument 'after'"],
    ['run --config @broken.toml', 'broken.toml: unknown key server.hots; known there: host, port'],
    ['list --log-file @not.json/x', '--log-file: '],
    ['list --log-level loud', '--log-level: must be debug, info, warn, error, not "loud"'],
    ['run --config @none.toml', 'none.toml cannot be read (ENOENT)'],
    ['run --json @not.json/x', '--json: '],
    ['run @broken.js', 'broken.js does not load: Cannot find module'],
    ['run @empty.js', 'empty.js exports no test: export what defineTest returns'],
    ['list ddl @twice.js', 'two tests have the id D01'],
    ['python @none.py', 'none.py does not exist'],
    ['report @not.json', 'not.json cannot be read: '],
    ['isolation XX', 'there is no level XX; known: RU, RC, RR, SI, SER'],
    ['isolation --target tikv://pd', '--target: tests of SQL need a server for SQL, as in tidb://'],
    ['workload', "error: missing required argument 'name'"],
    ['workload nothing', 'there is no workload nothing; known: A, B, C'],
    [
      'workload register',
      'register needs a server for SQL, as in --target tidb://root@127.0.0.1:4000; without one: A, B',
    ],
    ['workload nothing --port 1', 'there is no workload nothing for SQL; known: bank, append, rw-register, register'],
    ['workload bank --prepare x', '--prepare: is for servers for SQL'],
    ['workload bank --port 1 --mode txn', '--mode: is for TiKV'],
    ['workload bank --port 1 --ca ca.pem', '--ca: ca.pem cannot be read (ENOENT)'],
    ['workload bank --target etcd --user me', '--user: is for servers for SQL and etcd://host:port'],
    ['workload bank --target tikv://pd --password p', '--password: is for servers for SQL and etcd://host:port'],
    ['run --target etcd://a --database d', '--database: is for servers for SQL, and --target names another'],
    ['workload bank --port 1 --faults kill-server', '--faults: kill-server needs --start'],
    ['workload bank --port 1 --start false', '--start: it ended; the last it said:'],
    ['workload bank --target etcd://127.0.0.1:1 --start false', '--start: it ended; the last it said:'],
    ['workload counter --target mysql://127.0.0.1:1', 'nobody answers at 127.0.0.1:1'],
    ['workload nothing --target etcd', 'there is no workload nothing for etcd; known: A, B'],
    [
      'workload bank --target etcd --faults fire',
      '--faults: "fire" is no fault of an embedded cluster; known: none, all, kill-leader',
    ],
    [
      'workload bank --port 1 --faults fire',
      '"fire" is no fault of a real server; known: none, all, reset-connections',
    ],
    ['workload bank --target tikv://pd --faults split', '"split" is no fault of a real server'],
    ['workload bank --target tikv://a:b', '--target: must be host:port with commas between them, not "a:b"'],
    ['workload bank --target etcd --keyspace ks', '--keyspace: is for TiKV, and etcd was chosen'],
    ['workload bank --target replay:@x', '--target: a recording answers what was asked of it'],
    ['workload bank --target etcd://127.0.0.1:1', 'no etcd answers at 127.0.0.1:1: check --target'],
    ['run --target etcd://127.0.0.1:1', 'no etcd answers at 127.0.0.1:1: check --target'],
    ['run ddl --target etcd', 'there is no suite ddl for etcd; known: workloads'],
    ['run --target etcd --record @x', '--record: is for tests of SQL, and --target names a cluster'],
    ['run --target etcd --workers 2', '--workers: workloads run one after the other'],
    ['run --target etcd --tags ddl', 'there is no tag ddl; known: raw, txn'],
    ['run --target tikv --tests nothing', 'no test has "nothing" in its id or title'],
    ['run --target etcd --duration 1s --scale 1', '--scale: is for runs without --duration'],
    ['run --target tikv --shard 3/2', '--shard: must be a part of several'],
    ['run --target tikv://a --ca none.pem', '--ca: none.pem cannot be read (ENOENT)'],
    ['run --target tikv://a --cert @not.json', '--key: a certificate and its key go together'],
    ['run --port 1 --ca ca.pem', '--ca: ca.pem cannot be read (ENOENT)'],
    ['run txn --port 1 --write-answers', '--write-answers: needs a file with what sessions did'],
    ['run txn --port 1 --duration 1s', '--duration: is for the suite workloads, which is not run'],
    [`run txn --target replay:${recording} --scale 0.5`, '--scale: this was recorded with 1, and answers nothing else'],
    [`run txn --target replay:${recording} --user me`, '--user: is for servers, and --target names a recording'],
    ['cluster etcd --api-version 1', '--api-version: is for TiKV'],
    ['config validate @not.json --port 1', '--port: validate looks at the file alone'],
    ['python @empty.py --tls required', '--tls: there is no server, name one with --target'],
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
    ['1049', 'Unknown database', 'has no schema shop: create it, or name another with --database'],
  ])('a server that answers %s %s', async (code, message, line) => {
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

  test('no empty file is left where a result was asked for', async () => {
    const { code } = await call(
      'run --target mysql://root@127.0.0.1:1 --json @left.json --junit @left.xml --report @left.html',
    );
    expect([code, readdirSync(folder).filter((name) => name.startsWith('left'))]).toEqual([2, []]);
  });

  test('a server that hangs up at once', async () => {
    const server = createServer((socket) => socket.destroy());
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { code, lines } = await call(`run --port ${(server.address() as AddressInfo).port}`);
    await new Promise((resolve) => server.close(resolve));
    expect([code, lines.length]).toEqual([2, 1]);
    expect(lines[0]).toContain('hung up before it let us in');
  });
});
