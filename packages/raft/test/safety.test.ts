// @module-tag slow
import { describeSeed, describeSwarm, runSeeds } from '@tikv-client/simulator';
import type { RunSeedsOptions, SwarmResult } from '@tikv-client/simulator';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { RaftLog } from '../src/log/raft-log.js';
import { jointIds } from '../src/quorum/joint.js';
import { majorityCommittedIndex, majorityVoteResult } from '../src/quorum/majority.js';
import { ProgressTracker } from '../src/tracker/tracker.js';
import { safetyScenario } from './safety/scenario.js';
import type { FaultProfile } from './safety/scenario.js';

/** `RAFT_SEEDS=FROM+COUNT` selects other seeds. A failure prints the command that replays it. */
const [from, count] = (process.env['RAFT_SEEDS'] ?? '1+100').split('+').map(Number);

function run(seeds: Pick<RunSeedsOptions, 'from' | 'count'>, faults?: Partial<FaultProfile>): Promise<SwarmResult> {
  const replay = (seed: number): string => `RAFT_SEEDS=${seed}+1 npx vitest run packages/raft/test/safety.test.ts`;
  return runSeeds({ ...seeds, replay }, safetyScenario(faults));
}

test('a group stays safe under message faults, crashes and membership changes', { timeout: 900_000 }, async () => {
  const swarm = await run({ from: from!, count: count! });
  console.log(describeSwarm('raft', swarm));
  expect(swarm.failures.map((failure) => describeSeed(failure))).toEqual([]);
});

describe('a seeded bug is detected:', () => {
  afterEach(() => {
    vi.restoreAllMocks();
  });

  const broken = /two leaders|lacks the committed entry|conflict with committed|was committed|was told/;

  /** Returns the first violation, under the faults that expose the bug most often. */
  async function finding(faults: Partial<FaultProfile>): Promise<string> {
    const { failures } = await run({ from: 1, count: 400 }, faults);
    return String(failures[0]?.error);
  }

  test('entries of earlier terms are committed by counting replicas', async () => {
    vi.spyOn(RaftLog.prototype, 'maybeCommit').mockImplementation(function (this: RaftLog, index) {
      if (index <= this.committed) return false;
      this.commitTo(index);
      return true;
    });
    const one = { maxSizePerMsg: 0, deliveries: 5, voters: 3, changes: 0 };
    const unsteady = { elections: 80, cuts: 50, preVote: false, checkQuorum: false, asyncStorageWrites: false };
    expect(await finding({ ...one, ...unsteady })).toMatch(broken);
  });

  test('votes go to candidates whose log is too short', { tags: 'quick' }, async () => {
    vi.spyOn(RaftLog.prototype, 'isUpToDate').mockReturnValue(true);
    expect(await finding({})).toMatch(broken);
  });

  test('a joint quorum is treated as one majority', async () => {
    vi.spyOn(ProgressTracker.prototype, 'committed').mockImplementation(function (this: ProgressTracker) {
      return majorityCommittedIndex(jointIds(this.configuration.voters), (id) => this.progress.get(id)?.match);
    });
    vi.spyOn(ProgressTracker.prototype, 'tallyVotes').mockImplementation(function (this: ProgressTracker) {
      return { granted: 0, rejected: 0, result: majorityVoteResult(jointIds(this.configuration.voters), this.votes) };
    });
    const busy = { changes: 100, cuts: 40, elections: 40, loss: 200, crashes: 1000, voters: 3, deliveries: 40 };
    const plain = { preVote: false, checkQuorum: false, asyncStorageWrites: false };
    const roomy = { maxInflightMsgs: 4, maxSizePerMsg: 1000, maxCommittedSizePerReady: 1000 };
    expect(await finding({ ...busy, ...plain, ...roomy })).toMatch(broken);
  });
});
