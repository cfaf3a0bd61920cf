import { createKeyspaceCodec } from '@tikv-client/codec';
import { startEmbeddedCaseCluster } from '../case-cluster.js';
import { peers } from '../peers.js';
import type { Peer } from '../peers.js';
import { ClusterRelease } from '../release-features.js';
import { knownDefects, summary } from '../../runner/peer-result.js';
import type { CasesResult, Verdict } from '../../runner/peer-result.js';
import { PeerUnavailable } from '../../runner/toolchains.js';
import { Client, runTxnCase } from './run-txn-case.js';
import { SingleCommands } from './single-commands.js';
import { sendsCommands } from './txn-case-list.js';
import type { TxnCase } from './txn-case-list.js';

/** PEERS_VERBOSE=1 prints each case as it finishes. */
const verbose = process.env['PEERS_VERBOSE'] === '1';

/** Runs the transaction cases with one client. client-go is the other client, which leaves and inspects locks. */
export async function runTxnPeer(
  peer: Peer,
  all: readonly TxnCase[],
  startCluster = startEmbeddedCaseCluster,
): Promise<CasesResult> {
  const cases = peer.commands === true ? all : all.filter((one) => !sendsCommands(one));
  const commandFor = peer.prepare();
  const otherFor = otherClient();
  const defects = knownDefects(peer.name);
  const verdicts: Verdict[] = [];
  let version = '-';
  for (const api of peer.apis) {
    const cluster = await startCluster(api);
    const clients: Client[] = [];
    let lockProbe: SingleCommands | undefined;
    try {
      const client = await Client.start(commandFor(cluster.pd, api));
      clients.push(client);
      const other = otherFor === undefined ? undefined : await Client.start(otherFor(cluster.pd, api));
      if (other !== undefined) clients.push(other);
      version = client.driver.greeting.version;
      const codec = createKeyspaceCodec({ apiVersion: api, mode: 'txn' });
      const release = await ClusterRelease.read(cluster.pd);
      if (!release.has('in-memory locks in ScanLock'))
        lockProbe = await SingleCommands.open(cluster.pd, api === 'v2' ? 'v2' : 'v1');
      for (const testCase of cases) {
        const begin = Date.now();
        const verdict = await runTxnCase(testCase, { cluster, release, codec, client, other, lockProbe }, defects);
        verdicts.push(verdict);
        if (verbose)
          process.stderr.write(
            `${peer.name} ${testCase.id}: ${verdict.outcome}, ${Date.now() - begin} ms ${verdict.outcome === 'failed' ? verdict.detail : ''}\n`,
          );
      }
      verdicts.push(cluster.finalVerdict());
    } finally {
      lockProbe?.close();
      for (const { driver } of clients) await driver.close();
      await cluster.stop();
    }
  }
  return { ...summary(peer, version, verdicts), verdicts };
}

function otherClient(): ReturnType<Peer['prepare']> | undefined {
  try {
    return peers.find(({ name }) => name === 'go-txn')?.prepare();
  } catch (error) {
    if (error instanceof PeerUnavailable) return undefined;
    throw error;
  }
}
