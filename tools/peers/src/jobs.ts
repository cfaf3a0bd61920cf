import { runCorrectedApplications, runReplays } from './applications/run-applications.js';
import { runBrowser } from './browser/run-browser.js';
import { runKeyv } from './tikv/adapters/run-keyv.js';
import { runLevel } from './tikv/adapters/run-level.js';
import { runBulk } from './tikv/raw/bulk.js';
import { runEtcd3gw, runEtcdClientPy, runJetcd } from './etcd/run-clients.js';
import { runCheckPerf } from './etcd/run-check-perf.js';
import { runDeploy } from './etcd/deploy/run-deploy.js';
import { runImage } from './etcd/deploy/run-image.js';
import { runManifests } from './etcd/deploy/run-manifests.js';
import { runEtcdClient } from './etcd/run-etcd-client.js';
import { runRobustness } from './etcd/suites/run-robustness.js';
import { runEtcdSuite } from './etcd/suites/run-suite.js';
import { runEtcd3Contention } from './etcd/run-etcd3-contention.js';
import { runEtcd3Dependents } from './etcd/etcd3-dependents/run-etcd3-dependents.js';
import { runEtcd3 } from './etcd/run-etcd3.js';
import { runEtcd } from './etcd/run-etcd.js';
import { runFlags } from './etcd/run-flags.js';
import { runKubernetes, runKubernetesOnTikv } from './etcd/kubernetes/run-kubernetes.js';
import { runKubernetesMove } from './etcd/kubernetes/run-kubernetes-move.js';
import { runKills } from './etcd/run-kills.js';
import { runLarge } from './etcd/run-large.js';
import { runLargeSnapshot } from './etcd/run-large-snapshot.js';
import { runMigration, runMigrationThroughTikv } from './etcd/run-migration.js';
import { runCoreDns } from './etcd/programs/coredns.js';
import { runPatroni } from './etcd/programs/patroni/run-patroni.js';
import { runSeaweedFs } from './etcd/programs/seaweedfs.js';
import { runTraefik } from './etcd/programs/traefik.js';
import { runMixedVersions } from './etcd/mixed-versions/run-mixed-versions.js';
import { runReleasedPrograms } from './released/run-released-programs.js';
import { runRestarts } from './etcd/run-restarts.js';
import { runSurroundings } from './etcd/surroundings/run-surroundings.js';
import { runWrongProcedures } from './etcd/wrong-procedures/run-wrong-procedures.js';
import { runMixed } from './tikv/raw/mixed.js';
import { runMixedBank } from './tikv/txn/mixed-bank.js';
import { runMixedBookings } from './tikv/txn/mixed-bookings.js';
import { runGrpc } from './grpc/run-grpc.js';
import { runH2spec } from './grpc/run-h2spec.js';
import { runNodeVersions } from './grpc/run-node-versions.js';
import { runNames } from './network/run-names.js';
import { runProduction } from './network/run-production.js';
import { runProxies } from './network/run-proxies.js';
import { runLargeValues } from './tikv/large-values.js';
import { runPorcupine } from './porcupine/run-porcupine.js';
import { runRaft, runRaftRandom } from './raft/jobs.js';
import { runPipelinedImport } from './tikv/txn/pipelined-import.js';
import { runRealCases, runRealDemo, runRealScenarios } from './tikv/real/real-lane.js';
import { runDifferential } from './tikv/differential/run-differential.js';
import { runRealEtcd, runRealEtcdLarge } from './etcd/real-tikv/run-real-etcd.js';
import { runRealFullDisks } from './real-operations/full-disks.js';
import { runRealTls } from './real-operations/mutual-tls.js';
import { runSoak } from './tikv/txn/soak.js';
import { runChanges, runFuzzOnTidb } from './sql/run-changes.js';
import { runOneServerFuzz } from './sql/run-one-server-fuzz.js';
import { runSql } from './sql/run-sql.js';
import { runSuites, runSuitesOnTidb } from './sql/run-suites.js';
import { runTwoServers } from './sql/run-two-servers.js';
import { runWindows } from './windows/run-windows.js';
import { loadCaseLists, selected } from './tikv/case-lists.js';
import { peers } from './tikv/peers.js';
import type { Peer } from './tikv/peers.js';
import { runPeer } from './tikv/raw/run-raw-peer.js';
import { runTxnPeer } from './tikv/txn/run-txn-peer.js';
import type { PeerResult } from './runner/peer-result.js';

/** One row of `npm run peers`. */
export interface Job {
  readonly name: string;
  readonly about: string;
  /** Whether the job runs only when it is selected by its name or its group. */
  readonly long?: boolean;
  /** A name that selects several related jobs together. */
  readonly group?: string;
  /**
   * The worker process in which the job runs. Jobs in one lane run one after another, and different lanes run
   * concurrently. Give a lane to a job that mostly waits. Jobs that build the same program must share a lane. A job
   * without a lane has the machine to itself.
   */
  readonly lane?: 'tikv' | 'etcd' | 'other';
  /** Runs the job. With `long`, a job that is normally shortened runs at its full size. */
  run(length: 'short' | 'long'): Promise<PeerResult>;
}

/** Settings for the jobs that run third-party programs that keep their state in etcd. */
const onEtcd = { long: true, group: 'etcd-programs' };
/** Settings for the jobs that run real TiKV and PD processes, from the folder that `TIKV_BIN` names. */
const onRealTikv = { group: 'real-tikv' };

function caseList(peer: Peer): Job {
  const { name, about, long = false, list } = peer;
  const run = (): Promise<PeerResult> => {
    const { raw, txn } = loadCaseLists();
    return list === 'raw' ? runPeer(peer, selected(raw.cases)) : runTxnPeer(peer, selected(txn.cases));
  };
  return { name, about, long, lane: 'tikv', run };
}

export const jobs: readonly Job[] = [
  ...peers.map(caseList),
  { name: 'mixed', about: 'client-go and ours on the same keys', lane: 'tikv', run: runMixed },
  { name: 'mixed-bank', about: 'client-go and ours in one bank', lane: 'tikv', run: runMixedBank },
  { name: 'mixed-bookings', about: 'serializable transactions beside client-go', lane: 'tikv', run: runMixedBookings },
  { name: 'abstract-level', about: 'its test suite on our example adapter', lane: 'tikv', run: runLevel },
  { name: 'keyv', about: 'its test suite on our example adapter', lane: 'tikv', run: runKeyv },
  { name: 'real-tikv-cases', about: 'the shared cases on a real TiKV', ...onRealTikv, run: runRealCases },
  { name: 'real-tikv-tests', about: 'regression tests on a real TiKV', ...onRealTikv, run: runRealScenarios },
  { name: 'real-tikv-demo', about: 'all workloads on a real TiKV, and kills', ...onRealTikv, run: runRealDemo },
  {
    name: 'real-tikv-differential',
    about: 'random requests on a real TiKV and on its imitation',
    ...onRealTikv,
    run: runDifferential,
  },
  { name: 'real-tikv-tls', about: 'mutual TLS on a real TiKV', ...onRealTikv, run: runRealTls },
  { name: 'real-tikv-disks', about: 'full disks on a real TiKV', ...onRealTikv, run: runRealFullDisks },
  { name: 'real-tikv-etcd', about: 'etcd-tikv on a real TiKV', ...onRealTikv, run: runRealEtcd },
  {
    name: 'real-tikv-etcd-large',
    about: 'etcd-tikv serves a million keys from a real TiKV',
    long: true,
    run: runRealEtcdLarge,
  },
  {
    name: 'etcd',
    about: 'etcdctl and clientv3, compared with etcd',
    lane: 'etcd',
    run: (length) => runEtcd(1, length),
  },
  {
    name: 'etcd-3',
    about: 'etcdctl and clientv3 on three members, with the leader killed',
    lane: 'etcd',
    run: (length) => runEtcd(3, length),
  },
  { name: 'etcd3', about: 'the npm client etcd3, compared with etcd', lane: 'etcd', run: runEtcd3 },
  {
    name: 'etcd3-contention',
    about: 'etcd3 and etcd-client contend for locks and elections',
    lane: 'etcd',
    run: runEtcd3Contention,
  },
  {
    name: 'etcd3-dependents',
    about: 'libraries that depend on etcd3, on @tikv-client/etcd3',
    long: true,
    lane: 'etcd',
    run: runEtcd3Dependents,
  },
  { name: 'jetcd', about: 'the Java client jetcd, compared with etcd', lane: 'etcd', run: runJetcd },
  { name: 'etcd-client-py', about: 'a Python client, compared with etcd', lane: 'etcd', run: runEtcdClientPy },
  {
    name: 'etcd3gw',
    about: "OpenStack's client of the JSON gateway, compared with etcd",
    lane: 'etcd',
    run: runEtcd3gw,
  },
  { name: 'kubernetes', about: "Kubernetes' API server on three members", long: true, run: runKubernetes },
  {
    name: 'kubernetes-tikv',
    about: "Kubernetes' API server on two front ends of etcd-tikv",
    long: true,
    run: runKubernetesOnTikv,
  },
  {
    name: 'kubernetes-move',
    about: "Kubernetes' API server moves from etcd to etcd-tikv and back",
    long: true,
    run: runKubernetesMove,
  },
  {
    name: 'patroni',
    about: 'PostgreSQL under Patroni, while etcd-raft replaces its etcd',
    ...onEtcd,
    run: runPatroni,
  },
  { name: 'traefik', about: 'the proxy Traefik, while etcd-raft replaces its etcd', ...onEtcd, run: runTraefik },
  { name: 'coredns', about: 'the name server CoreDNS, while etcd-raft replaces its etcd', ...onEtcd, run: runCoreDns },
  {
    name: 'seaweedfs',
    about: 'the file server SeaweedFS, while etcd-raft replaces its etcd',
    ...onEtcd,
    run: runSeaweedFs,
  },
  { name: 'deploy', about: 'units, manifests, alerts and the dashboard', lane: 'other', run: runDeploy },
  { name: 'deploy-image', about: "the Dockerfile's steps, without Docker", long: true, run: runImage },
  { name: 'deploy-kubernetes', about: "the manifests in Kubernetes' API server", long: true, run: runManifests },
  { name: 'etcd-flags', about: 'flags, certificates and tokens, compared with etcd', lane: 'etcd', run: runFlags },
  {
    name: 'etcd-migrate',
    about: 'from etcd to etcd-raft and back, with etcd-raft migrate',
    lane: 'etcd',
    run: runMigration,
  },
  {
    name: 'etcd-migrate-tikv',
    about: 'from etcd to etcd-tikv and back, by migrate and by snapshots',
    lane: 'etcd',
    run: runMigrationThroughTikv,
  },
  { name: 'etcd-tikv-snapshot', about: 'a million keys saved and restored', long: true, run: runLargeSnapshot },
  { name: 'etcd-client', about: 'its own tests, on etcd, etcd-raft and etcd-tikv', long: true, run: runEtcdClient },
  { name: 'etcd-suite', about: "etcd's client tests", long: true, run: () => runEtcdSuite('common') },
  { name: 'etcd-suite-e2e', about: "etcd's end-to-end tests", long: true, run: () => runEtcdSuite('e2e') },
  { name: 'etcd-robustness', about: "etcd's robustness tests", long: true, run: runRobustness },
  { name: 'etcd-check-perf', about: 'etcdctl check perf, compared with etcd', long: true, run: runCheckPerf },
  {
    name: 'etcd-wrong-procedures',
    about: "operators' mistakes, compared with etcd",
    long: true,
    run: runWrongProcedures,
  },
  { name: 'etcd-kill', about: 'members killed repeatedly under load, on each engine', run: runKills },
  { name: 'etcd-restart', about: 'a rolling restart under load, compared with etcd', run: runRestarts },
  { name: 'etcd-surroundings', about: 'both servers with bad disks, slow DNS and low limits', run: runSurroundings },
  {
    name: 'etcd-mixed-versions',
    about: 'members of an earlier release and of this checkout in one cluster',
    lane: 'other',
    run: runMixedVersions,
  },
  {
    name: 'released-programs',
    about: 'examples and README programs of earlier releases',
    lane: 'tikv',
    run: runReleasedPrograms,
  },
  { name: 'etcd-large', about: 'more values than memory holds, and a million keys', run: runLarge },
  {
    name: 'porcupine',
    about: 'the same verdicts as porcupine on a thousand histories',
    lane: 'other',
    run: runPorcupine,
  },
  { name: 'pipelined-import', about: 'a million rows in one transaction', long: true, run: runPipelinedImport },
  { name: 'bulk', about: 'a million keys, and 100 MB in one call', run: runBulk },
  { name: 'large-values', about: 'values too large for a single response', long: true, run: runLargeValues },
  { name: 'soak', about: 'half a million transactions on one cluster', long: true, run: runSoak },
  { name: 'sql', about: 'the harness on MariaDB', lane: 'other', run: () => runSql('mariadb', { workloads: true }) },
  {
    name: 'mysql',
    about: 'the harness on MySQL',
    lane: 'other',
    run: (length) => runSql('mysql', { workloads: length === 'long' }),
  },
  { name: 'sql-suites', about: 'the suites of the harness on MariaDB', lane: 'other', run: () => runSuites('mariadb') },
  { name: 'mysql-suites', about: 'the suites of the harness on MySQL', lane: 'other', run: () => runSuites('mysql') },
  {
    name: 'sql-changes',
    about: 'generated schema changes on MariaDB',
    lane: 'other',
    run: () => runChanges('mariadb'),
  },
  { name: 'mysql-changes', about: 'generated schema changes on MySQL', lane: 'other', run: () => runChanges('mysql') },
  {
    name: 'sql-two-servers',
    about: 'the harness on MariaDB against MySQL',
    lane: 'other',
    run: () => runTwoServers('sql-two-servers'),
  },
  {
    name: 'sql-fuzz',
    about: 'five minutes of generated schedules on MariaDB against MySQL',
    long: true,
    run: () => runTwoServers('sql-fuzz'),
  },
  {
    name: 'sql-fuzz-self',
    about: '2,000 generated schedules on MariaDB and MySQL, each against itself',
    long: true,
    run: () => runTwoServers('sql-fuzz-self'),
  },
  {
    name: 'sql-fuzz-one-server',
    about: 'ten minutes of generated schedules on each of MariaDB, MySQL and MyRocks',
    long: true,
    run: runOneServerFuzz,
  },
  {
    name: 'tidb-suites',
    about: 'the suites of the harness on the TiDB at TIDB_URL',
    lane: 'other',
    run: runSuitesOnTidb,
  },
  {
    name: 'tidb-fuzz',
    about: 'ten minutes of generated schedules on the TiDB at TIDB_URL',
    long: true,
    run: runFuzzOnTidb,
  },
  {
    name: 'simulated-seeds',
    about: 'correct applications under 1,000 seeds',
    long: true,
    group: 'simulated-applications',
    run: runCorrectedApplications,
  },
  {
    name: 'simulated-replays',
    about: "applications' bugs, replayed on Node 20 and 26",
    long: true,
    group: 'simulated-applications',
    run: runReplays,
  },
  { name: 'browser', about: 'our HTML reports in chromium', lane: 'other', run: runBrowser },
  { name: 'grpc', about: 'grpc-go and our HTTP/2 at both ends', lane: 'other', run: runGrpc },
  { name: 'h2spec', about: 'our HTTP/2 against the RFCs, case by case', lane: 'other', run: runH2spec },
  { name: 'names', about: 'both clients and net.connect under faults of DNS', lane: 'tikv', run: runNames },
  { name: 'etcd-proxies', about: "etcd-client behind etcd's proxy, nginx and HAProxy", lane: 'etcd', run: runProxies },
  {
    name: 'production',
    about: 'the packed clients and servers with TLS and proxies, on several Nodes',
    run: runProduction,
  },
  {
    name: 'node-versions',
    about: 'transport tests on newer Nodes, and a user program on Bun and Deno',
    run: runNodeVersions,
  },
  {
    name: 'windows',
    about: 'the commands and some tests on Node for Windows, under Wine',
    long: true,
    run: runWindows,
  },
  { name: 'raft', about: "etcd's own raft scripts on our raft", lane: 'other', run: runRaft },
  {
    name: 'raft-random',
    about: "our scripts, and random ones, on etcd's raft and on ours",
    lane: 'other',
    run: runRaftRandom,
  },
];
