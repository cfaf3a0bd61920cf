import { TransactionRecorder } from '@tikv-client/checkers';
import { SeededRandom } from '@tikv-client/runtime';
import { bookings, checkTransactions, TransactionSession } from '@tikv-client/workloads';
import type { PeerResult } from '../../runner/peer-result.js';
import { Cluster } from '../cluster.js';
import { driverTxnTarget, sendTo } from '../driver-targets.js';
import { startSide } from '../two-clients.js';
import type { Side } from '../two-clients.js';
import { commitProtocols, withRandomProtocol } from './mixed-bank.js';

/** The rooms lie in both regions of the cluster. */
const rooms = ['0/', '1/', '2/', '\u00f0/', '\u00f1/', '\u00f2/'];
const ourSessions = 4;
const ourCommits = 600;

/** Our serializable transactions book rooms, while client-go writes to the same ranges with every commit protocol. */
export async function runMixedBookings(): Promise<PeerResult> {
  const cluster = await Cluster.start(['--stores', '3', '--regions', '2']);
  const sides: Side[] = [];
  try {
    for (const name of ['go-txn-newest', 'ours-txn']) sides.push(await startSide(name, cluster.pd, 'v1'));
    const [go, ours] = sides as [Side, Side];
    const recorder = new TransactionRecorder({ time: () => performance.now() });
    const protocols = new Map<string, number>();
    const until = performance.now() + 60_000;
    const run = async (side: Side, index: number): Promise<void> => {
      const name = `${side.name}/${index}`;
      const random = new SeededRandom(name);
      const send = sendTo(() => side.driver);
      const target = driverTxnTarget(side === go ? withRandomProtocol(send, random, protocols) : send, name);
      const session = new TransactionSession({ name, recorder });
      const workload = bookings({ rooms, blindWritesOnly: side === go });
      while (ours.done < ourCommits && performance.now() < until) {
        const running = session.run(target, workload.draw(random), {
          mode: 'optimistic',
          ends: 'caller',
          locks: false,
        });
        // The history records a failure.
        await running.then(
          () => (side.done += 1),
          () => undefined,
        );
      }
    };
    await Promise.all([run(go, 0), run(go, 1), ...Array.from({ length: ourSessions }, (_, index) => run(ours, index))]);

    const observer = driverTxnTarget(
      sendTo(() => go.driver),
      'observer',
    );
    const { invariants, outcomes } = await checkTransactions([bookings({ rooms })], recorder.transactions(), observer);
    const problems = invariants.flatMap(({ result, name, findings }) => (result === 'held' ? [] : [name, ...findings]));
    const used = `client-go committed ${commitProtocols.map((name) => `${protocols.get(name) ?? 0} ${name}`).join(', ')}`;
    if (commitProtocols.some((name) => !protocols.has(name))) problems.push(used);
    if (ours.done < ourCommits) problems.push(`our client committed only ${ours.done} transactions`);
    return {
      name: 'mixed-bookings',
      about: 'serializable transactions beside client-go',
      version: sides.map(({ version }) => version).join(' + '),
      cases: 1,
      passed: problems.length === 0 ? 1 : 0,
      failed: problems.length === 0 ? [] : [{ id: 'bookings', detail: problems.join('\n') }],
      skipped: new Map(),
      notes: [
        `${outcomes.committed} transactions committed, ${outcomes.rolledBack} rolled back, ${outcomes.undetermined} undetermined; ${used}`,
        ...invariants.map(({ name, detail }) => `${name}: ${detail}`),
      ],
      seconds: 0,
    };
  } finally {
    for (const side of sides) await (await side.driver).close();
    await cluster.stop();
  }
}
