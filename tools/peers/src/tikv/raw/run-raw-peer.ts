import { createKeyspaceCodec } from '@tikv-client/codec';
import type { Case } from './case-list.js';
import { startEmbeddedCaseCluster } from '../case-cluster.js';
import { Driver } from '../../runner/driver.js';
import type { Peer } from '../peers.js';
import { knownDefects, summary } from '../../runner/peer-result.js';
import type { CasesResult, Verdict } from '../../runner/peer-result.js';
import { runCase } from './run-cases.js';

/** The raw cases that do not apply under API v2, each with the reason. */
const notUnderV2 = { 'get/key-of-8192-bytes': 'under API v2 the prefix counts as part of the key' };

/**
 * Runs the raw case list with one client, on each cluster that it supports. Under API v2 it uses the cases for a store
 * with TTL.
 */
export async function runPeer(
  peer: Peer,
  cases: readonly Case[],
  startCluster = startEmbeddedCaseCluster,
): Promise<CasesResult> {
  const commandFor = peer.prepare();
  const known = knownDefects(peer.name);
  const verdicts: Verdict[] = [];
  let version = '-';
  for (const api of peer.apis) {
    const defects = api === 'v2' ? { ...known, ...notUnderV2 } : known;
    const cluster = await startCluster(api);
    const codec = createKeyspaceCodec({ apiVersion: api, mode: 'raw' });
    const border = (key: Uint8Array): Uint8Array => codec.encodeRegionKey(key);
    try {
      const driver = await Driver.start(commandFor(cluster.pd, api));
      version = driver.greeting.version;
      try {
        for (const testCase of cases)
          if (testCase.cluster === api || (api === 'v2' && testCase.cluster === 'v1ttl'))
            verdicts.push(await runCase(testCase, { driver, cluster, border, keyspace: codec.prefix }, defects));
      } finally {
        await driver.close();
      }
      verdicts.push(cluster.finalVerdict());
    } finally {
      await cluster.stop();
    }
  }
  return { ...summary(peer, version, verdicts), verdicts };
}
