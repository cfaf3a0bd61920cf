import { TransactionRecorder } from '@tikv-client/checkers';
import type { Transaction } from '@tikv-client/checkers';
import { createKeyspaceCodec } from '@tikv-client/codec';
import { SeededRandom } from '@tikv-client/runtime';
import { bank, bytesOf, checkTransactions, listAppend, TransactionSession } from '@tikv-client/workloads';
import { Driver } from '../../runner/driver.js';
import type { PeerResult } from '../../runner/peer-result.js';
import { Cluster } from '../cluster.js';
import { driverTxnTarget, hex, sendTo } from '../driver-targets.js';
import type { Send } from '../driver-targets.js';
import { commandOf, disturb, startSide } from '../two-clients.js';
import type { Side } from '../two-clients.js';

const sessionsPerClient = 6;
const transactionsPerSession = 60;
const splits = 12;
const locksLimitMs = 20_000;

const codec = createKeyspaceCodec({ apiVersion: 'v1', mode: 'txn' });
const accounts = Array.from({ length: 16 }, (_, at) => `bank/a/${String(at).padStart(3, '0')}`);
const lists = Array.from({ length: 8 }, (_, at) => `bank/l/${at}`);
const workloads = [
  bank({ accounts, openingBalance: 100, largestTransfer: 10, records: 'bank/t/' }),
  listAppend({ lists }),
] as const;

/** The commit protocols, by the names that the drivers use. */
export const commitProtocols = ['1pc', 'async_commit', '2pc'] as const;

/**
 * A Go and a TypeScript client transfer money between the same accounts and append to the same lists while regions
 * split. Half of each client's sessions are pessimistic, and the commit protocol varies by transaction. Each client is
 * killed once while it holds locks, and restarts only after the other has resolved them.
 */
export async function runMixedBank(): Promise<PeerResult> {
  const cluster = await Cluster.start(['--stores', '3', '--regions', '2']);
  const sides: Side[] = [];
  const observers: Driver[] = [];
  try {
    for (const name of ['go-txn-newest', 'ours-txn']) sides.push(await startSide(name, cluster.pd, 'v1'));
    const observer = await Driver.start(commandOf('go-txn-newest', cluster.pd, 'v1'));
    observers.push(observer);
    const send: Send = (step) => observer.send(step);
    const watching = driverTxnTarget(send, 'observer');
    await watching.runTransaction('optimistic', async (txn) => {
      for (const workload of workloads) workload.open?.(txn);
    });

    const recorder = new TransactionRecorder({ time: () => performance.now() });
    const total = sides.length * sessionsPerClient * transactionsPerSession;
    const progress = (): number => sides.reduce((sum, { done }) => sum + done, 0) / total;
    const protocols = new Map(sides.map((side) => [side, new Map<string, number>()]));
    const sessions = sides.flatMap((side) =>
      Array.from({ length: sessionsPerClient }, (_, index) => runSession(side, index, recorder, protocols.get(side))),
    );
    const left = new Map<string, number>();
    const kill = async (side: Side): Promise<void> => void left.set(side.name, await killWithLocks(side, send));
    const borders = Array.from({ length: splits }, (_, at) =>
      codec.encodeRegionKey(bytesOf(accounts[(at * 7) % accounts.length] ?? '')),
    );
    await Promise.all([...sessions, disturb(cluster, sides, { borders, progress, kill })]);

    const history = recorder.transactions();
    const { invariants, outcomes } = await checkTransactions(workloads, history, watching);
    const problems = invariants
      .filter(({ result }) => result !== 'held')
      .map(({ name, findings }) => [name, ...findings].join('\n'));
    const work = sides.map((side) => {
      const seen = elementsOfOthers(side, history);
      const locks = left.get(side.name) ?? 0;
      if (locks === 0) problems.push(`${side.name} was not killed with locks held`);
      if (seen === 0) problems.push(`${side.name} read nothing that the other wrote`);
      const went = commitProtocols.map((protocol) => `${protocols.get(side)?.get(protocol) ?? 0} ${protocol}`);
      if (went.some((text) => text.startsWith('0 '))) problems.push(`${side.name} committed ${went.join(', ')}`);
      return `${side.name}: ${went.join(', ')}; ${seen} elements of the other read, ${locks} locks left when killed`;
    });
    const { committed, rolledBack, undetermined } = outcomes;
    return {
      name: 'mixed-bank',
      about: 'client-go and ours in one bank',
      version: sides.map(({ version }) => version).join(' + '),
      cases: 1,
      passed: problems.length === 0 ? 1 : 0,
      failed: problems.length === 0 ? [] : [{ id: 'bank', detail: problems.join('\n') }],
      skipped: new Map(),
      notes: [
        `${committed} transactions committed, ${rolledBack} rolled back, ${undetermined} undetermined, ${splits} splits`,
        ...invariants.map(({ name, detail }) => `${name}: ${detail}`),
        work.join('; '),
      ],
      seconds: 0,
    };
  } finally {
    for (const driver of [...observers, ...(await Promise.all(sides.map((side) => side.driver)))]) await driver.close();
    await cluster.stop();
  }
}

/** Runs transfers and appends, and reads a snapshot of all keys after every fourth transaction. */
async function runSession(
  side: Side,
  index: number,
  recorder: TransactionRecorder,
  protocols = new Map<string, number>(),
): Promise<void> {
  const name = `${side.name}/${index}`;
  const random = new SeededRandom(name);
  const session = new TransactionSession({ name, recorder });
  const send = sendTo(() => side.driver);
  const target = driverTxnTarget(withRandomProtocol(send, random.fork('ways'), protocols), name);
  const style = { mode: index % 2 === 0 ? 'pessimistic' : 'optimistic', ends: 'caller', locks: true } as const;
  for (let round = 0; round < transactionsPerSession; round += 1) {
    const workload = workloads[random.below(3) === 0 ? 1 : 0];
    // The history records the failure.
    await session.run(target, workload.draw(random), style).catch(() => undefined);
    if (round % 4 === 3) await session.observe(target, workloads, { byScan: false }).catch(() => undefined);
    side.done += 1;
  }
}

/** Picks the allowed commit protocols of each transaction at random, and counts the protocols that were used. */
export function withRandomProtocol(send: Send, random: SeededRandom, protocols: Map<string, number>): Send {
  return async (step) => {
    const drawn = step['op'] === 'begin' ? { asyncCommit: random.below(3) > 0, onePc: random.below(3) > 0 } : {};
    const reply = await send({ ...step, ...drawn });
    const protocol = String(reply['mode']);
    if (step['op'] === 'commit' && reply.ok) protocols.set(protocol, (protocols.get(protocol) ?? 0) + 1);
    return reply;
  };
}

/** The number of elements that a client read and the other client had appended. */
function elementsOfOthers(side: Side, history: readonly Transaction[]): number {
  return history
    .filter(({ process, outcome }) => outcome === 'ok' && String(process).startsWith(`${side.name}/`))
    .flatMap(({ steps }) => steps.flatMap((step) => (step.op === 'list' ? (step.elements ?? []) : [])))
    .filter((element) => !String(element).startsWith(`${side.name}/`)).length;
}

/**
 * Kills a client that holds locks on two accounts, so that only the other client can resolve them. Resolves to the
 * number of locks.
 */
async function killWithLocks(side: Side, observe: Send): Promise<number> {
  const old = await side.driver;
  const keys = [accounts[3], accounts[11]].map((key) => hex(key ?? ''));
  const doomedTxn = await driverTxnTarget((step) => old.send(step), `${side.name}/doomed`).begin('pessimistic');
  await doomedTxn.lockKeys(keys.map((key) => Buffer.from(key, 'hex')));
  let restarted: (driver: Driver) => void = () => {};
  side.driver = new Promise((resolve) => {
    restarted = resolve;
  });
  old.kill();
  const locked = async (): Promise<readonly string[]> => {
    const reply = await observe({ op: 'locks', start: hex('bank/a/'), end: hex('bank/a0') });
    if (!reply.ok) throw new Error(`locks: ${reply.error}`);
    return reply['locks'] as readonly string[];
  };
  const doomed = new Set(keys);
  const left = (await locked()).filter((key) => doomed.has(key)).length;
  const limit = Date.now() + locksLimitMs;
  // Other sessions keep locking these accounts, so an account counts as resolved once it has been seen unlocked.
  while (doomed.size > 0 && Date.now() < limit) {
    const now = new Set(await locked());
    for (const key of doomed) if (!now.has(key)) doomed.delete(key);
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  restarted(await Driver.start(side.command));
  if (doomed.size > 0) throw new Error(`locks of ${side.name} were not resolved within ${locksLimitMs} ms`);
  return left;
}
