import { silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { World } from '../../test/world.js';
import { Layout } from '../format/layout.js';
import { timingOf } from '../sequencer/timing.js';
import { collectComplaints, complain } from './complaints.js';
import type { ComplaintDeps } from './complaints.js';
import { MajorityCheck } from './majority-check.js';

/** Creates a store at epoch 1, without a running front end. */
async function storeOf(world: World): Promise<ComplaintDeps> {
  await (await world.start('a')).frontEnd.kill();
  return { tikv: (await world.tikv()).txn, layout: new Layout('default', 4096), timing: timingOf(1000) };
}

const idsOf = (digits: string): bigint[] => digits.split('').map(BigInt);

// Each digit is the ID of a follower.
test.each([
  { live: '', silent: '1', cutOff: '1', candidates: '1', isInDoubt: false },
  { live: '', silent: '12', cutOff: '', candidates: '', isInDoubt: true },
  { live: '3', silent: '12', cutOff: '12', candidates: '12', isInDoubt: false },
  { live: '1', silent: '23', cutOff: '1', candidates: '1', isInDoubt: false },
  { live: '', silent: '1', cutOff: '2', candidates: '2', isInDoubt: true },
  { live: '', silent: '12', cutOff: '12', candidates: '', isInDoubt: false },
  { live: '', silent: '', cutOff: '12', candidates: '2', isInDoubt: true, heir: 2n },
  { live: '12', silent: '', cutOff: '12', candidates: '1', isInDoubt: true, heir: 1n },
])('a sequencer hands over only to a majority that has renewed its complaints: %o', (row) =>
  World.run(async (world) => {
    const { clock } = world;
    const deps = await storeOf(world);
    const heirs: bigint[] = [];
    const followers = { contacts: () => ({ live: idsOf(row.live), silent: idsOf(row.silent) }) };
    const onOutnumbered = (heir: bigint): void => void heirs.push(heir);
    const check = new MajorityCheck({ ...deps, clock, followers, logger: silentLogger, onOutnumbered }, 1n);
    for (const expected of [[], row.heir === undefined ? [] : [row.heir]]) {
      for (const memberId of idsOf(row.cutOff)) {
        await complain(deps, { memberId, epoch: 1n, isCandidate: idsOf(row.candidates).includes(memberId) });
      }
      await clock.sleep(2500);
      expect([heirs, check.isInDoubt]).toEqual([expected, row.isInDoubt]);
    }
    check.close();
  }),
);

test('a complaint counts only in its epoch and while it is recent', () =>
  World.run(async (world) => {
    const deps = await storeOf(world);
    const countsOf = async (): Promise<number[]> => [
      (await collectComplaints(deps, 1n)).complaints.length,
      (await collectComplaints(deps, 2n)).complaints.length,
    ];
    await complain(deps, { memberId: 1n, epoch: 1n, isCandidate: true });
    await complain(deps, { memberId: 2n, epoch: 2n, isCandidate: true });
    await complain({ ...deps, layout: new Layout('deleted', 4096) }, { memberId: 1n, epoch: 1n, isCandidate: true });
    expect(await (await deps.tikv.snapshot()).scan({ prefix: 'etcd/deleted/' })).toEqual([]);
    await world.clock.sleep(deps.timing.complaintMs - 500);
    expect(await countsOf()).toEqual([1, 0]);
    await world.clock.sleep(1000);
    expect(await countsOf()).toEqual([0, 0]);
  }));
