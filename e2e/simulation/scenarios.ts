import type { Scenario } from '@tikv-client/simulator';
import { balancerFaults, balancerScenario } from './etcd/balancer-scenario.js';
import { etcdBugNames } from './etcd/etcd-bugs.js';
import { etcdFaults, etcdScenario } from './etcd/etcd-scenario.js';
import { etcdTikvFaults, etcdTikvScenario } from './etcd-tikv/etcd-tikv-scenario.js';
import { frontEndBugs } from './etcd-tikv/front-end-bugs.js';
import { restoreBugs } from './etcd-tikv/restore-bugs.js';
import { restoreFaults, restoreScenario } from './etcd-tikv/restore-scenario.js';
import { faultNamesOf } from './faults/plan-faults.js';
import { procedureBugs } from './procedures/procedure-bugs.js';
import { procedureFaults, proceduresScenario } from './procedures/procedures-scenario.js';
import type { ScenarioOptions } from './scenario-options.js';
import { tikvBugs } from './seeded-bugs.js';
import { feedBugs } from './tikv-feed/feed-bugs.js';
import { feedScenario } from './tikv-feed/feed-scenario.js';
import { keyspaceFeedFaults, keyspaceFeedScenario } from './tikv-feed/keyspace-scenario.js';
import { rawFaults, rawScenario } from './tikv-raw/raw-scenario.js';
import { clientBugs } from './tikv-txn/client-bugs.js';
import { contentionScenario } from './tikv-txn/contention-scenario.js';
import { serializableBugs, serializableScenario } from './tikv-txn/serializable-scenario.js';
import { txnFaults, txnScenario } from './tikv-txn/txn-scenario.js';
import type { Counter } from './totals.js';

/** What `npm run simulate` and the tests know of a scenario. */
export interface ScenarioRow {
  readonly make: (options?: ScenarioOptions) => Scenario;
  /** The names of the bugs that can be injected. The scenario has to find each of them. */
  readonly bugs: readonly string[];
  /** The faults that must each occur at least once in a run of many seeds. Otherwise the run proves nothing. */
  readonly faults: readonly string[];
  /** The counters that must be above zero after a run of many seeds. */
  readonly felt: readonly Counter[];
}

/** All scenarios. To add one, create its folder and add a row here. */
export const scenarios = {
  raw: {
    make: rawScenario,
    bugs: Object.keys(tikvBugs.raw),
    faults: faultNamesOf(rawFaults),
    felt: ['failed', 'openAttempts', 'duplicatedRequests'],
  },
  txn: {
    make: txnScenario,
    bugs: [...Object.keys(tikvBugs.txn), ...Object.keys(clientBugs)],
    faults: faultNamesOf(txnFaults),
    felt: [
      'failed',
      'committed',
      'undetermined',
      'tookPlace',
      'snapshots',
      'reads',
      'dependencies',
      'duplicatedRequests',
      'twoPhase',
      'asyncCommit',
      'onePhase',
      'flushes',
      'staleReads',
    ],
  },
  serializable: {
    make: serializableScenario,
    bugs: serializableBugs,
    faults: txnFaults.always,
    felt: [
      'failed',
      'committed',
      'undetermined',
      'reads',
      'dependencies',
      'twoPhase',
      'asyncCommit',
      'onePhase',
      'flushes',
    ],
  },
  contention: {
    make: contentionScenario,
    bugs: [],
    faults: [],
    felt: ['committed', 'twoPhase', 'asyncCommit', 'onePhase'],
  },
  feed: {
    make: feedScenario,
    bugs: Object.keys(feedBugs),
    faults: [...txnFaults.always, 'merge'],
    felt: [
      'twoPhase',
      'asyncCommit',
      'onePhase',
      'flushes',
      'feedChanges',
      'feedStarts',
      'feedPauses',
      'feedsBehindGc',
    ],
  },
  'feed-v2': {
    make: keyspaceFeedScenario,
    bugs: [],
    faults: [...keyspaceFeedFaults.always, 'merge'],
    felt: ['feedChanges', 'feedStarts', 'duplicatedRequests'],
  },
  procedures: {
    make: proceduresScenario,
    bugs: Object.keys(procedureBugs),
    faults: procedureFaults,
    felt: [
      'committed',
      'dumps',
      'resumedDumps',
      'watchesAfterDumps',
      'restoresToSource',
      'restoresToStandby',
      'resumedRestores',
      'rawRestores',
      'scans',
      'snapshots',
      'readsBehindGc',
      'gcRounds',
      'foreignGcRounds',
      'holdsAcrossRestarts',
      'promisedReads',
      'copiesChecked',
      'resumedConsumers',
      'recopies',
      'positionsRejected',
    ],
  },
  etcd: {
    make: ({ bug, ...options } = {}) => etcdScenario({ ...options, bug: etcdBugNames.find((name) => name === bug) }),
    bugs: etcdBugNames,
    faults: etcdFaults,
    felt: ['failed', 'changes', 'rotFound'],
  },
  'etcd-balancer': {
    make: balancerScenario,
    bugs: [],
    faults: balancerFaults,
    felt: ['failed', 'undetermined', 'changes'],
  },
  'etcd-tikv': {
    make: etcdTikvScenario,
    bugs: Object.keys(frontEndBugs),
    faults: etcdTikvFaults,
    felt: [
      'failed',
      'changes',
      'takeovers',
      'deposals',
      'undetermined',
      'tookPlace',
      'oldReads',
      'replayedEvents',
      'compactedReads',
      'longOutages',
      'onePhase',
      'twoPhase',
    ],
  },
  'etcd-tikv-restore': {
    make: restoreScenario,
    bugs: Object.keys(restoreBugs),
    faults: restoreFaults,
    felt: ['oldReads', 'compactedReads'],
  },
} as const satisfies Record<string, ScenarioRow>;

export type ScenarioName = keyof typeof scenarios;
