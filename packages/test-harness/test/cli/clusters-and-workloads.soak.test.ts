import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { startImportServer } from '../../src/index.js';
import type { DemoResult } from '../../src/index.js';
import { programInFolder } from './program.js';
import type { Ended } from './program.js';

const { call, folder, write } = programInFolder();

describe('workloads', () => {
  const resultOf = (): DemoResult => JSON.parse(readFileSync(join(folder, 'w.json'), 'utf8')) as DemoResult;

  test('on a SQL server, while all connections are reset', async () => {
    await using jobs = await startImportServer();
    const { code, lines } = await call(
      'workload set --duration 1s --faults reset-connections --json @w.json --report @w.html',
      { TIDB_URL: jobs.url },
    );
    expect([code, lines.join('\n').match(/OK: .*/)?.[0]]).toEqual([0, 'OK: all invariants held']);
    expect(resultOf()).toMatchObject({
      ok: true,
      workloads: [{ mode: 'sql', name: 'set', faults: [{ what: 'all connections are reset' }] }],
    });
    expect(lines).toContain((await call('report @w.json')).lines[0]);
  });

  test.each([
    ['tikv', 'txn bank'],
    ['etcd', 'txn bank'],
    ['etcd', 'raw registers'],
  ])('on %s: %s', async (target, workload) => {
    const [mode, name] = workload.split(' ');
    const flags = '--operations 150 --faults none --json @w.json';
    const { code } = await call(`workload ${name} --mode ${mode} --target ${target} ${flags}`);
    expect(code).toBe(0);
    const { ok, workloads } = resultOf();
    expect([ok, ...workloads.map((one) => [one.mode, one.name, one.operations])]).toEqual([true, [mode, name, 150]]);
  });

  test.each([
    ['v1', ['raw'], 'Only raw workloads are selected, because the cluster runs API version 1'],
    ['v2', ['raw', 'txn'], 'Running 2 workloads'],
  ] as const)('of the demo follow the API version of a running %s cluster', async (apiVersion, modes, first) => {
    const { createEmbeddedCluster } = await import('@tikv-client/embedded-tikv');
    await using cluster = await createEmbeddedCluster({ stores: 1, apiVersion });
    const flags = '--workloads registers --operations 40 --json @w.json --report @w.html';
    const { code, lines } = await call(`demo --pd ${cluster.pdEndpoints.join(',')} ${flags}`);
    expect([code, lines[0]]).toEqual([0, expect.stringContaining(first)]);
    expect(resultOf().workloads.map(({ mode }) => mode)).toEqual(modes);
  });

  test('on a running etcd cluster use a separate prefix, and delete it afterwards', async () => {
    const { createEtcdCluster } = await import('@tikv-client/etcd-raft');
    const { createEtcdClient } = await import('@tikv-client/etcd-client');
    const cluster = await createEtcdCluster();
    const etcd = createEtcdClient({ endpoints: cluster.endpoints });
    await etcd.put('theirs', '1');
    const { code, lines } = await call(
      `run workloads --target etcd://${cluster.endpoints.join(',')} --tests txn-bank --scale 0.01 --json @e.json`,
    );
    expect([code, lines[0]]).toEqual([0, expect.stringContaining('1 found · 1 passed')]);
    expect((await etcd.range({ prefix: '' })).kvs.map(({ keyText }) => keyText)).toEqual(['theirs']);
    etcd.close();
    await cluster.close();
  });

  test('on a TiKV cluster with TLS, whose CA certificate is passed with --ca', async () => {
    const { createEmbeddedCluster } = await import('@tikv-client/embedded-tikv');
    const { generate } = await import('selfsigned');
    const { cert, private: key } = await generate([{ name: 'commonName', value: 'a cluster' }], {
      keyType: 'ec',
      extensions: [{ name: 'subjectAltName', altNames: [{ type: 7, ip: '127.0.0.1' }] }],
    });
    write('ca.pem', cert);
    await using cluster = await createEmbeddedCluster({ stores: 1, apiVersion: 'v2', tls: { cert, key } });
    const words = `run workloads --target tikv://${cluster.pdEndpoints.join(',')} --api-version 2 --tests txn-set --scale 0.01`;
    expect(await call(`${words} --ca @ca.pem`)).toMatchObject({ code: 0 });
    expect(await call(words)).toEqual({
      code: 2,
      lines: [expect.stringContaining('if it uses TLS, pass its CA certificate with --ca')],
    });
  });

  test('on an etcd with authentication', async () => {
    const { createEtcdCluster } = await import('@tikv-client/etcd-raft');
    const { createEtcdClient } = await import('@tikv-client/etcd-client');
    const cluster = await createEtcdCluster({ members: 1 });
    const etcd = createEtcdClient({ endpoints: cluster.endpoints });
    await etcd.auth.addUser('root', 'p@ss');
    await etcd.auth.grantRole('root', 'root');
    await etcd.auth.enable();
    etcd.close();
    const place = cluster.endpoints.join(',');
    write('password', 'p@ss\n');
    const run = async (words: string): Promise<Ended> => call(`workload bank --operations 50 --json @w.json ${words}`);
    expect(await run(`--target etcd://${place}`)).toEqual({
      code: 2,
      lines: [expect.stringContaining(`etcd at ${place} denied access`)],
    });
    expect(await run(`--target etcd://${place} --user root --password wrong`)).toMatchObject({ code: 2 });
    expect(await run(`--target etcd://${place} --user root --password-file @password`)).toMatchObject({ code: 0 });
    expect(readFileSync(join(folder, 'w.json'), 'utf8')).not.toContain('p@ss');
    await cluster.close();
  });
});

test('the cluster command prints its address and runs until it is stopped', async () => {
  const stop = new AbortController();
  const running = call('cluster etcd --members 1', {}, stop.signal);
  stop.abort();
  expect(await running).toMatchObject({ code: 0, lines: [expect.stringMatching(/^etcd:\/\/127\.0\.0\.1:\d+$/)] });
});
