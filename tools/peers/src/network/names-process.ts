// Runs the table of DNS faults, and prints the verdicts as a line of JSON: `names-process.ts NAMESPACES`.
// NAMESPACES is the result of `currentNamespaces` in the parent process.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createEtcdClient } from '@tikv-client/etcd-client';
import { createTikvClient } from 'tikv-client';
import { EtcdServers } from '../etcd/etcd-servers.js';
import { ourProgram } from '../etcd/our-program.js';
import { NameServer } from '../etcd/surroundings/name-server.js';
import type { NameFault } from '../etcd/surroundings/name-server.js';
import { PrivateMounts } from '../etcd/surroundings/namespaces.js';
import type { Verdict } from '../runner/peer-result.js';
import { runCases } from '../runner/run-cases.js';

interface Situation {
  /** The fault of the first of two name servers, or of both. */
  readonly first?: NameFault;
  readonly both?: NameFault;
  /** Lines for the top of `resolv.conf`. */
  readonly settings?: string;
  readonly host?: string;
  /** The error code of `net.connect`, if it cannot connect. */
  readonly code?: string;
}

const search = { host: 'db', settings: 'search bad.test good.test' };
const situations: Record<string, Situation> = {
  'no fault': {},
  'a final dot': { host: 'db.good.test.' },
  'the first server responds with SERVFAIL': { first: () => 'SERVFAIL' },
  'the first server responds with REFUSED': { first: () => 'REFUSED' },
  'the first server is not running': { settings: 'nameserver 127.0.0.4' },
  // The resolver's default timeout is as long as that of a connection attempt.
  'the first server is silent': { first: () => 'drop' },
  'AAAA queries are dropped': { both: (_, isA) => (isA ? undefined : 'drop') },
  'AAAA queries fail': { both: (_, isA) => (isA ? undefined : 'SERVFAIL') },
  'the second search domain has the name': { ...search, both: (name) => (/good/.test(name) ? undefined : 'NXDOMAIN') },
  'the first search domain fails': { ...search, both: (name) => (/good/.test(name) ? undefined : 'SERVFAIL') },
  'the hosts file has the name, and DNS is silent': { host: 'localhost', both: () => 'drop' },
  'the name does not exist': { both: () => 'NXDOMAIN', code: 'ENOTFOUND' },
  'both servers fail': { both: () => 'SERVFAIL', code: 'EAI_AGAIN' },
};

const mounts = PrivateMounts.enter(JSON.parse(process.argv[2]!) as string[]);
const reason = 'needs unshare, mount, ip and their privileges';
const verdicts: Verdict[] =
  mounts === undefined ? Object.keys(situations).map((id) => ({ id, outcome: 'skipped', reason })) : await run(mounts);
process.stdout.write(`${JSON.stringify(verdicts)}\n`, () => process.exit(0));

async function run(machine: PrivateMounts): Promise<Verdict[]> {
  const folder = mkdtempSync(join(tmpdir(), 'peers-names-'));
  machine.privateResolver(folder);
  machine.onlyIpv4();
  const [primary, secondary] = [new NameServer(), new NameServer()];
  await Promise.all([primary.listen('127.0.0.2'), secondary.listen('127.0.0.3')]);
  const [etcd, tikv] = await Promise.all([EtcdServers.start(ourProgram(), 1), createEmbeddedCluster()]);
  const check = (situation: Situation) => async (): Promise<void> => {
    primary.fault = situation.first ?? situation.both;
    secondary.fault = situation.both;
    const settings = `search .\n${situation.settings ?? ''}\nnameserver 127.0.0.2\nnameserver 127.0.0.3\n`;
    writeFileSync(join(folder, 'resolv.conf'), settings);
    await compare(situation, etcd.endpoints[0]!, tikv.pdEndpoints[0]!);
  };
  const cases = Object.entries(situations).map(([title, situation]) => [title, check(situation)] as const);
  const results = await runCases('names', Object.fromEntries(cases));
  await Promise.all([etcd.stop(), tikv.close()]);
  rmSync(folder, { recursive: true });
  return results;
}

/** Checks that `net.connect` and both clients all connect, or all fail with the same code. */
async function compare({ host = 'db.good.test', code }: Situation, etcd: string, pd: string): Promise<void> {
  const timeoutMs = code === undefined ? undefined : 2_000;
  const named = (address: string): string => address.replace('127.0.0.1', host);
  const socket = connect(Number(etcd.split(':')[1]), host);
  const client = createEtcdClient({ endpoints: named(etcd), timeoutMs });
  const results = await Promise.allSettled([
    once(socket, 'connect').finally(() => socket.destroy()),
    client.get('key').finally(() => client.close()),
    // The default of `startTimeoutMs` ends just as the resolver gives up on a silent server.
    createTikvClient({ pd, addressMap: named, startTimeoutMs: timeoutMs ?? 15_000 }).then((tikv) =>
      tikv.runTransaction((txn) => txn.get('key')).finally(() => void tikv.close()),
    ),
  ]);
  for (const result of results)
    assert.match(result.status === 'fulfilled' ? 'ok' : String(result.reason), new RegExp(code ?? '^ok$'));
}
