// What `.ci/run` and `.ci/before-release` run, in order. Cheap parts that often fail come first.
import type { Part } from './part.js';
import { longPeers, peers } from './peer-parts.js';

const check = (name: string): Part => ({ name, command: `npm run check ${name}` });
const installation = (name: string): Part => ({
  name: `install-${name}`,
  command: `node tools/build/emit-types.mjs --no-check && node tools/install/check.mjs ${name}`,
});
const seeds = (name: string, command: string): Part => ({
  name: `seeds-${name}`,
  command,
  ignores: /\.md$|^tools\/(ci|peers)\//,
});

/** Every change must pass these. */
export const landing: readonly Part[] = [
  // This build takes only the CPU time that the other lane leaves.
  { name: 'build-etcd', command: 'nice -n 19 node --import tsx tools/peers/src/build-ahead.ts', lane: 'idle' },
  ...[
    check('format'),
    { name: 'types', command: 'npm run check types api reference' },
    ...['lint', 'tidy', 'examples', 'unused', 'generated'].map(check),
    { name: 'quick-tests', command: 'npm test && cp reports/tests.json reports/ci' },
    { name: 'slow-tests', command: 'TEST_SOAK=0 npm run soak && cp reports/soak.json reports/ci' },
    installation('pnpm'),
  ].map((part) => ({ ...part, lane: 'main' })),
  // It has no lane, so the peers start after the build. It reads copies, which a later run of one test leaves alone.
  {
    name: 'coverage-map',
    command: 'npm run coverage-map -- --totals --results=reports/ci/tests.json --results=reports/ci/soak.json',
  },
  ...peers('released-programs', 'python', 'etcd3', 'sql-suites', 'sql-changes'),
];

/** A release must pass these too. */
export const release: readonly Part[] = [
  ...['languages', 'turbo', 'release', 'installations'].map(check),
  { name: 'site', command: 'npm run docs' },
  { name: 'all-seeds', command: 'npm run soak' },

  // These jobs have lanes, and run concurrently.
  ...peers('go', 'go-v2', 'go-newest', 'go-txn', 'go-txn-v2', 'go-txn-newest', 'java', 'java-v2', 'java-txn'),
  ...peers(
    'ours',
    'ours-v2',
    'ours-unary',
    'ours-txn',
    'ours-txn-v2',
    'ours-txn-2pc',
    'ours-txn-async',
    'ours-txn-1pc',
  ),
  ...peers('mixed', 'mixed-bank', 'mixed-bookings', 'abstract-level', 'keyv', 'names'),
  ...peers('python-txn', 'rust', 'rust-v2', 'rust-txn', 'rust-txn-v2'),
  ...longPeers('etcd', 'etcd-3', 'etcd-mixed-versions', 'porcupine', 'mysql'),
  ...peers('etcd3-contention', 'etcd3-dependents', 'jetcd', 'etcd-client-py', 'etcd3gw'),
  ...peers('etcd-flags', 'etcd-migrate', 'etcd-migrate-tikv', 'etcd-proxies'),
  ...peers(
    'sql',
    'mysql-suites',
    'mysql-changes',
    'sql-two-servers',
    'deploy',
    'browser',
    'grpc',
    'h2spec',
    'raft',
    'raft-random',
  ),

  // These need `TIKV_BIN`.
  ...peers('real-tikv-cases', 'real-tikv-tests', 'real-tikv-demo', 'real-tikv-differential'),
  ...peers('real-tikv-tls', 'real-tikv-disks', 'real-tikv-etcd', 'real-tikv-etcd-large'),

  // These need a scratch TiDB at `TIDB_URL`.
  ...peers('tidb-suites', 'tidb-fuzz'),

  ...longPeers('etcd-kill', 'etcd-restart', 'production', 'node-versions'),
  ...peers('etcd-client', 'etcd-surroundings', 'etcd-large', 'etcd-wrong-procedures', 'etcd-tikv-snapshot'),
  ...peers('kubernetes', 'kubernetes-tikv', 'kubernetes-move', 'deploy-image', 'deploy-kubernetes'),
  ...peers('patroni', 'traefik', 'coredns', 'seaweedfs'),
  ...peers('bulk', 'large-values', 'pipelined-import', 'soak', 'simulated-replays', 'simulated-seeds'),
  ...['npx', 'registry', 'source-archive', 'yarn-1', 'yarn-4'].map(installation),
  seeds('raft', "RAFT_SEEDS=1000+5000 npx vitest run packages/raft/test/safety.test.ts -t 'a group stays safe'"),
  seeds('txn', 'npm run simulate -- --scenario txn --from 60 --count 60'),
  seeds('etcd', 'npm run simulate -- --scenario etcd --from 100 --count 80'),
  seeds('etcd-tikv', 'npm run simulate -- --scenario etcd-tikv --from 100 --count 20'),
  ...peers('sql-fuzz', 'sql-fuzz-self', 'sql-fuzz-one-server', 'windows'),
  ...peers('etcd-check-perf', 'etcd-robustness', 'etcd-suite-e2e', 'etcd-suite'),
];

/** The peer jobs that are in neither tier, each with the reason. */
export const unscheduled: Readonly<Record<string, string>> = {};
