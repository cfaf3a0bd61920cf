import { jobs } from '../../peers/src/jobs.js';
import type { Part } from './part.js';

/** No peer job reads these files. Some read the harness's manual, or the list of TiKV's rules. */
const unread = String.raw`^(\.changeset|\.github|api|tools/ci)/|^(?!docs/testing/|packages/percolator/docs/).*\.md$`;

/** The jobs that use neither the harness nor a SQL server, and the packages that they start or import. */
const withoutSql = {
  names: /^(etcd|jetcd|kubernetes|go|java|python|rust|ours|mixed|raft)/,
  ignores: new RegExp(`${unread}|^packages/(?!percolator/docs/)|^docs/|^tools/peers/(src|cases)/sql/`),
  packages: ['etcd-raft', 'etcd-tikv', 'etcd3', 'tikv-cli', 'simulator', 'checkers', 'workloads'],
};

const toolchains = 'go version; java --version; python3 --version; cargo --version; id -u';
const sqlServers = 'mariadbd --version; mysqld --version || tools/peers/cache/mysql/bin/mysqld --version';
const programsIn = (variable: string): string => `[ -z "$${variable}" ] || cksum "$${variable}"/*-server`;

/** The parts that run these jobs of `npm run peers`, each in the job's lane. @throws Error for an unknown job */
export function peers(...names: string[]): Part[] {
  return names.map((name) => {
    const job = jobs.find((one) => one.name === name);
    if (job === undefined) throw new Error(`tools/peers has no job "${name}"`);
    const isNarrow = withoutSql.names.test(name);
    return {
      name,
      // `npm run peers` would bundle the packages again, under the jobs of the other lanes.
      command: `node --import tsx tools/peers/src/main.ts ${name}`,
      lane: job.lane,
      ignores: isNarrow ? withoutSql.ignores : new RegExp(unread),
      ...(isNarrow && { packages: withoutSql.packages }),
      probes: [
        toolchains,
        ...(isNarrow ? [] : [sqlServers]),
        ...(/^real-tikv|^etcd-tikv-snapshot|tidb/.test(name) ? [programsIn('TIKV_BIN')] : []),
        ...(name.includes('tidb') ? ['echo "$TIDB_URL"'] : []),
      ],
    };
  });
}

/** The same at the jobs' full size. */
export function longPeers(...names: string[]): Part[] {
  return peers(...names).map((part) => ({ ...part, command: `${part.command} --long` }));
}
