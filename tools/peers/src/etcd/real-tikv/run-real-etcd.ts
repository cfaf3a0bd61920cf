import type { PeerResult } from '../../runner/peer-result.js';
import { runTests, withBinaries } from '../../tikv/real/real-lane.js';
import type { Outcome } from '../../tikv/real/real-lane.js';
import { serveManyKeys } from './many-keys.js';
import { surviveOutages } from './outages.js';

/** Runs the tests in `e2e/etcd-tikv/real-cluster`, and then the outages. `PEERS_CASES` selects a test file or `outages`. */
export function runRealEtcd(): Promise<PeerResult> {
  return withBinaries(async (binaries) => {
    const selected = process.env['PEERS_CASES'] ?? '';
    const outcomes: Outcome[] = [];
    if (selected !== 'outages') outcomes.push({ verdicts: await runTests(binaries, 'e2e/etcd-tikv/real-cluster') });
    if (selected === '' || selected === 'outages') {
      for (const apiVersion of ['v1', 'v2'] as const) outcomes.push(await surviveOutages(binaries, apiVersion));
    }
    return {
      verdicts: outcomes.flatMap(({ verdicts }) => verdicts),
      notes: outcomes.flatMap(({ notes = [] }) => notes),
    };
  });
}

export function runRealEtcdLarge(): Promise<PeerResult> {
  return withBinaries(serveManyKeys);
}
