import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ourProgram } from '../../../peers/src/etcd/our-program.js';
import { buildGo } from '../measure/go-build.js';
import { runClient, script } from '../measure/processes.js';
import { inRotation } from '../measure/rounds.js';
import type { Contender } from '../measure/rounds.js';
import { valueBytes } from '../measure/settings.js';
import type { Settings } from '../measure/settings.js';
import { printTable, ratio, say } from '../measure/tables.js';
import type { Measurement } from '../measure/window.js';
import { startMembers } from './etcd/clusters.js';

const operations = ['get', 'put', 'watch'];
const watchesPerKey = 100;
const watchedKeys = 4;
/** The number of calls or events in the warm-up. */
const warmOperations = Number(process.env['BENCH_WARM_OPERATIONS'] ?? 20_000);
const ourEtcd3 = '@tikv-client/etcd3';
/** The commit of `--against` may be older than the package. */
const hasOurEtcd3 = existsSync(new URL('../../../../packages/etcd3', import.meta.url));
/** The most CPU time that one of our clients should need, relative to another client. */
const goals = [
  { ours: 'etcd-client', other: 'etcd3', maxRatio: 0.2, operations },
  { ours: 'etcd-client', other: 'clientv3', maxRatio: 1, operations: ['get', 'put'] },
  { ours: 'etcd-client', other: 'clientv3', maxRatio: 1.1, operations: ['watch'] },
  { ours: ourEtcd3, other: 'etcd3', maxRatio: 0.33, operations: ['get', 'put'] },
];

/** Compares the CPU time of `etcd-client`, `@tikv-client/etcd3`, `etcd3` and clientv3 on one server. */
export const etcdClient = {
  operations,
  async run(settings: Settings): Promise<void> {
    const go = buildGo('go-etcd-client');
    const clients: Readonly<Record<string, readonly string[]>> = {
      'etcd-client': script('client-etcd'),
      etcd3: script('client-etcd3', 'etcd3'),
      ...(go === undefined ? {} : { clientv3: [go] }),
      ...(hasOurEtcd3 ? { [ourEtcd3]: script('client-etcd3', ourEtcd3) } : {}),
    };
    const folder = process.env['ETCD_BIN'];
    const server = await startMembers(
      folder === undefined ? ourProgram() : { name: 'etcd', command: [join(folder, 'etcd')] },
      1,
    );
    try {
      for (const operation of operations.filter((one) => settings.operations?.has(one) !== false)) {
        const perCall = operation === 'watch' ? watchesPerKey : 1;
        const environment = { BENCH_WARM_OPERATIONS: String(Math.ceil(warmOperations / perCall)) };
        for (const inFlight of operation === 'watch' ? [watchedKeys] : settings.inFlights) {
          const load = [operation, inFlight, settings.valueBytes ?? valueBytes, watchesPerKey, settings.seconds];
          const args = [...load.map(String), server.endpoints[0]!];
          const contenders = Object.entries(clients).map(([name, command]): Contender => ({
            name,
            async measure() {
              const calls = await runClient<Measurement>({ pid: server.pids[0] }, [...command, ...args], environment);
              return { ...calls, operations: calls.operations * perCall };
            },
          }));
          const results = await inRotation(contenders, settings.rounds);
          printTable(`${operation} on ${server.name}, ${inFlight} in flight`, results);
          const micros = new Map(results.map(({ name, clientMicros }) => [name, clientMicros]));
          for (const { ours, other, maxRatio } of goals.filter((goal) => goal.operations.includes(operation))) {
            if (!micros.has(ours) || !micros.has(other)) continue;
            say(`${ours} of ${other}: client CPU ${ratio(micros.get(ours)!, micros.get(other)!)} (goal ≤ ${maxRatio})`);
          }
        }
      }
    } finally {
      await server.stop();
    }
  },
};
