import { HistoryRecorder, valueOf } from '@tikv-client/checkers';
import { SeededRandom } from '@tikv-client/runtime';
import { bytesOf, checkRawHistory, randomRawCall, RawSession } from '@tikv-client/workloads';
import type { RawCallMix, RawTarget } from '@tikv-client/workloads';
import { Driver } from '../../runner/driver.js';
import type { PeerResult } from '../../runner/peer-result.js';
import { Cluster } from '../cluster.js';
import { driverRawTarget, sendTo } from '../driver-targets.js';
import { disturb, startSide } from '../two-clients.js';
import type { Side } from '../two-clients.js';

const sessionsPerClient = 6;
const callsPerSession = 400;
const splits = 12;
const keys = Array.from({ length: 24 }, (_, at) => `mixed/${String(at).padStart(3, '0')}`);

/** The calls that both clients can make without retrying a write that may have been applied. */
const mix: RawCallMix = [
  ['get', 4],
  ['put', 4],
  ['delete', 2],
];

/**
 * A Go and a TypeScript client write and read the same keys concurrently while regions split. Each is killed once. Both
 * histories use this process's clock, and a call whose client was killed has an unknown outcome.
 */
export async function runMixed(): Promise<PeerResult> {
  const cluster = await Cluster.start(['--stores', '3', '--regions', '2', '--enable-ttl']);
  const sides: Side[] = [];
  try {
    for (const name of ['go', 'ours']) sides.push(await startSide(name, cluster.pd, 'v1ttl'));
    const recorder = new HistoryRecorder({ time: () => performance.now() });
    const total = sides.length * sessionsPerClient * callsPerSession;
    const progress = (): number => sides.reduce((sum, { done }) => sum + done, 0) / total;
    const sessions = sides.flatMap((side) =>
      Array.from({ length: sessionsPerClient }, (_, index) => runSession(side, `${side.name}-${index}`, recorder)),
    );
    const borders = Array.from({ length: splits }, (_, at) => bytesOf(keys[(at * 7) % keys.length] ?? ''));
    await Promise.all([...sessions, disturb(cluster, sides, { borders, progress, kill })]);

    const final = new Map<string, string | null>();
    const target = targetOf(sides[0]);
    for (const key of keys) {
      const value = await target.get(bytesOf(key));
      final.set(key, value === undefined ? null : valueOf(value));
    }
    const invariants = checkRawHistory(recorder, (key) => final.get(key) ?? null);
    const open = [...recorder.byKey().values()].flat().filter(({ outcome }) => outcome === 'info').length;
    const problems = invariants
      .filter(({ result }) => result !== 'held')
      .map(({ name, findings }) => [name, ...findings].join('\n'));
    // Killing a busy client leaves calls without a response. If there are none, the kill came too late to test
    // anything.
    if (open === 0 || sides.some(({ killed }) => !killed)) problems.push('no client was killed during a call');
    return {
      name: 'mixed',
      about: 'client-go and ours on the same keys',
      version: sides.map(({ version }) => version).join(' + '),
      cases: 1,
      passed: problems.length === 0 ? 1 : 0,
      failed: problems.length === 0 ? [] : [{ id: 'registers', detail: problems.join('\n') }],
      skipped: new Map(),
      notes: [
        `${sides.map(({ name, done }) => `${name} ${done} calls`).join(', ')}, ${splits} splits, both clients killed once, ${open} calls left open`,
        ...invariants.map(({ name, detail }) => `${name}: ${detail}`),
      ],
      seconds: 0,
    };
  } finally {
    for (const { driver } of sides) await (await driver).close();
    await cluster.stop();
  }
}

function targetOf(side: Side | undefined): RawTarget {
  if (side === undefined) throw new Error('there is no client');
  // The cast is safe, because `mix` has only gets, puts and deletes.
  return driverRawTarget(sendTo(() => side.driver)) as RawTarget;
}

async function runSession(side: Side, name: string, recorder: HistoryRecorder): Promise<void> {
  const random = new SeededRandom(name);
  const session = new RawSession({ name, keys, recorder, records: 'calls' });
  const target = targetOf(side);
  for (let written = 0; written < callsPerSession; written += 1) {
    const call = randomRawCall(random, keys, () => `${name}-${written}`, mix);
    // A failed call has an unknown outcome in the history.
    await session.perform(target, call).catch(() => undefined);
    side.done += 1;
  }
}

async function kill(side: Side): Promise<void> {
  const old = await side.driver;
  old.kill();
  side.driver = Driver.start(side.command);
}
