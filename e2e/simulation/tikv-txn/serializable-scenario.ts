import type { Scenario } from '@tikv-client/simulator';
import { bookings, listAppend } from '@tikv-client/workloads';
import type { TransactionWorkload } from '@tikv-client/workloads';
import type { ScenarioOptions } from '../scenario-options.js';
import { tikvScenario } from '../tikv-scenario.js';
import { lists } from './txn-keys.js';
import type { TxnMix } from './txn-keys.js';
import { TxnRun } from './txn-scenario.js';
import { validationBugs } from './validation-bugs.js';

const rooms = ['h0/', 'h1/', 'h2/'];

export const serializableBugs = ['snapshot-isolation', ...Object.keys(validationBugs)];

/** The transaction scenario with workloads that only serializable transactions pass. */
export function serializableScenario(options: ScenarioOptions = {}): Scenario {
  const seeded = (workload: TransactionWorkload): TransactionWorkload =>
    options.bug === 'snapshot-isolation'
      ? { ...workload, draw: (random) => ({ ...workload.draw(random), isolation: undefined }) }
      : workload;
  const mix: TxnMix = {
    workloads: [
      [seeded(bookings({ rooms })), 58],
      [seeded(listAppend({ lists, isolation: 'serializable' })), 36],
    ],
    pipelinedWorkloads: [bookings({ rooms, blindWritesOnly: true })],
    firstSplits: ['h1/note', 'l1'],
    laterSplits: ['h0/b', 'h0/x\0', 'h1/', 'h1/z', 'h2/', 'h2/m', 'l0', 'l1\0', 'l3'],
    shortCommitSessions: 0,
  };
  return tikvScenario('serializable', options, (world, start) => new TxnRun(world, options, undefined, mix).run(start));
}
