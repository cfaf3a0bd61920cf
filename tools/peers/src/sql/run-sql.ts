import { openSqlServer } from '@tikv-client/sql-session';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { driverCases } from './driver-cases.js';
import { DatabaseServer } from './database-server.js';
import type { DatabaseProduct } from './database-server.js';
import { faultCases } from './fault-cases.js';
import { pluginCases } from './plugin-cases.js';
import { sandboxCases } from './sandbox-cases.js';
import { scheduleCases } from './schedule-cases.js';
import { workloadCases } from './workload-cases.js';
import { sessionCases } from './session-cases.js';
import { judge } from './sql-case.js';

/** Runs the checks of the SQL test harness on a real server. */
export async function runSql(
  product: DatabaseProduct,
  { workloads }: { readonly workloads: boolean },
): Promise<PeerResult> {
  const cases = [
    ...driverCases,
    ...sessionCases,
    ...scheduleCases,
    ...sandboxCases,
    ...pluginCases,
    ...faultCases(product),
    ...(workloads ? workloadCases(product) : []),
  ];
  await using process = await DatabaseServer.start({ product });
  await using server = await openSqlServer(process.url);
  const verdicts: Verdict[] = [];
  for (const one of cases) verdicts.push(await judge(one, { server, process }));
  return summary({ name: product, about: '' }, server.version.split('-')[0] ?? '', verdicts);
}
