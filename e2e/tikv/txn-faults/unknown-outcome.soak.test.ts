import type { Fault } from '@tikv-client/embedded-tikv';
import { describe, expect, test } from 'vitest';
import { failOnStrayRejections } from '../bad-input/no-stray-rejections.js';
import { writeAll } from './scenario.js';
import { Stage, ttlMs } from './stage.js';
import { expectTruth, expiredLocks } from './truth.js';

failOnStrayRejections();

type Strike = Pick<Fault, 'on' | 'action' | 'delayMs'>;

interface Case {
  readonly name: string;
  readonly strike: Strike;
  /** When the outcome is queried, in ms after the commit was abandoned. */
  readonly queryAfterMs: number;
  readonly truth: 'committed' | 'rolledBack';
}

/** The call's timeout, which is shorter than the TTL of its locks. */
const commitTimeoutMs = 2000;

const lost: Strike = { on: 'request', action: 'drop' };
const replyLost: Strike = { on: 'reply', action: 'drop' };
const broken: Strike = { on: 'reply', action: 'error' };
const late: Strike = { on: 'request', action: 'delay', delayMs: 3 * ttlMs };

const cases: readonly Case[] = [
  { name: 'every request was lost, queried immediately', strike: lost, queryAfterMs: 0, truth: 'rolledBack' },
  { name: 'every request was lost, queried later', strike: lost, queryAfterMs: 2 * ttlMs, truth: 'rolledBack' },
  { name: 'every reply was lost, queried immediately', strike: replyLost, queryAfterMs: 0, truth: 'committed' },
  { name: 'every reply was lost, queried later', strike: replyLost, queryAfterMs: 2 * ttlMs, truth: 'committed' },
  { name: 'every stream broke before the reply', strike: broken, queryAfterMs: 0, truth: 'committed' },
  { name: 'every request was late, queried before it arrived', strike: late, queryAfterMs: 0, truth: 'rolledBack' },
  {
    name: 'every request was late, queried after it arrived',
    strike: late,
    queryAfterMs: 4 * ttlMs,
    truth: 'committed',
  },
];

describe.each(['optimistic', 'pessimistic'] as const)('%s: a commit of unknown outcome', (mode) => {
  test.each(cases.map((one) => [one.name, one] as const))('%s', async (_, { strike, queryAfterMs, truth }) => {
    const stage = await Stage.set({ name: 'none', intercept: async (call, next) => next(call) });
    const { sim, cluster } = stage;
    const fault = cluster.addFault({ method: 'KvCommit', ...strike });
    const acted = await sim.run(writeAll(stage, mode, commitTimeoutMs));
    fault.remove();
    expect(fault.taken).toBeGreaterThan(0);
    expect(acted).toMatchObject({ reported: { kind: 'undetermined' }, txn: { state: 'undetermined' } });
    await sim.clock.advance(queryAfterMs);
    expect(await sim.run(acted.txn.outcome())).toMatchObject({ kind: truth });
    // No late request may change the outcome.
    await sim.clock.advance(4 * ttlMs);
    await sim.run(stage.actor.txn.backgroundIdle());
    await sim.run(expectTruth(stage, acted));
    await sim.run(stage.takeOver('afterwards'));
    await sim.run(stage.rival.txn.backgroundIdle());
    expect(expiredLocks(cluster, sim.clock.now())).toEqual([]);
    expect(cluster.locks()).toEqual([]);
    await sim.run(expectTruth(stage, acted));
  });
});
