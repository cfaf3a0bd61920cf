import type { Entry } from '@tikv-client/raft';
import { confChangeCodec, EntryType } from '@tikv-client/raft';
import { SeededRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { encodeMemberChange } from '../membership/member-change.js';
import { Membership } from '../membership/membership.js';
import { toJson } from '../model/bigint-json.js';
import { Session } from '../replication/proposal-format.js';
import { planReplay } from './plan-replay.js';
import type { ReplayStart } from './plan-replay.js';
import type { WalPart } from './read-wal.js';
import { SalvagedLog } from './salvaged-log.js';

const hole: WalPart = { kind: 'hole', problem: '' };
const torn: WalPart = { kind: 'torn', problem: '' };
const segment = (firstIndex: bigint): WalPart => ({ kind: 'segment', firstIndex });
const installed = (index: bigint): WalPart => ({
  kind: 'batch',
  batch: { entries: [], installed: { index, term: 2n } },
});

function entry(index: bigint, fields: Partial<Entry> = {}): WalPart {
  return { kind: 'batch', batch: { entries: [{ type: 0, index, term: 1n, data: new Uint8Array(), ...fields }] } };
}

function commit(index: bigint, term = 1n): WalPart {
  return { kind: 'batch', batch: { entries: [], hardState: { term, vote: 0n, commit: index } } };
}

/** Adds the member whose ID is the entry's index. */
function add(id: bigint, isLearner = false): WalPart {
  const member = { id, isLearner, name: '', peerUrls: [`http://m${id}`], clientUrls: [] };
  const data = confChangeCodec.encode(encodeMemberChange({ kind: 'add', member, maxLearners: 1 }, ''));
  return entry(id, { type: EntryType.EntryConfChange, data });
}

function publish(index: bigint, id: bigint): WalPart {
  const { data } = new Session(new SeededRandom(1)).encode('attributes', 0, Buffer.from(toJson({ id })));
  return entry(index, { data });
}

function planOf(parts: readonly WalPart[], start: Partial<ReplayStart> = {}) {
  const log = new SalvagedLog();
  for (const part of parts) log.add(part);
  const defaults = { stateIndex: 0n, snapshotIndex: 0n, head: undefined, memberId: 1n };
  return planReplay(log, { ...defaults, ...start });
}

function plan(parts: readonly WalPart[], start?: Partial<ReplayStart>): string {
  const { index, voters, loss } = planOf(parts, start);
  return `${index} ${voters}${loss === undefined ? '' : ' loss'}`;
}

const one = [add(1n), commit(1n), entry(2n)];
const two = [add(1n), add(2n), commit(2n)];
const withLearner = [add(1n), add(2n, true), commit(2n)];
const atThree = { stateIndex: 3n };

test.for<[string, WalPart[], string, Partial<ReplayStart>?]>([
  ['a sole voter goes past its commit index', [...one, entry(3n)], '3 sole'],
  ['a learner does not count as a voter', [...withLearner, entry(3n)], '3 sole'],
  ['a learner stops at its commit index', [...withLearner, entry(3n)], '2 others', { memberId: 2n }],
  [
    'a member without identity may be the learner',
    [...withLearner, entry(3n)],
    '2 unknown loss',
    { memberId: undefined },
  ],
  ['one of two voters stops at its commit index', [...two, entry(3n), commit(3n), entry(4n)], '3 others'],
  ['a sole voter stops once it has added another', [...one, add(3n), entry(4n)], '3 others'],
  ['a gap ends the replay', [...one, hole, entry(4n)], '2 sole loss'],
  ['the state bridges a gap', [...one, hole, entry(4n)], '4 sole', atThree],
  ['a gap can hide a promotion', [...withLearner, hole, entry(4n)], '3 unknown loss', atThree],
  ['a gap can hide the removal of the other voter', [...two, hole, entry(4n)], '3 unknown loss', atThree],
  ['a gap after the state can hide that removal too', [...two, hole, entry(4n)], '2 unknown loss'],
  ['committed entries after a bridged gap are no loss', [...two, hole, entry(4n), commit(4n)], '4 unknown', atThree],
  ['a gap can hide a new member', [...one, hole, publish(4n, 9n), commit(4n), entry(5n)], '4 unknown loss', atThree],
  ['a hole without entries is harmless', [...two, entry(3n), hole, entry(4n), commit(4n)], '4 others'],
  ['a hole can hide an overwrite', [...two, entry(3n), hole, entry(4n, { term: 2n }), commit(4n, 2n)], '2 others loss'],
  ['a short segment can hide an overwrite', [...two, entry(3n), segment(5n), commit(4n, 2n)], '2 others loss'],
  ['a snapshot commits no older entry', [...two, entry(3n), installed(5n)], '2 others loss'],
  ['a hole at the end can hide entries', [...one, hole, commit(2n)], '2 sole loss'],
  ['a torn write is not a loss', [...one, torn], '2 sole'],
  ['a state after the end of the log shows a loss', one, '3 sole loss', atThree],
  ['the name of an unreadable snapshot shows a loss', one, '2 sole loss', { snapshotIndex: 3n }],
])('%s', ([, parts, expected, start]) => {
  expect(plan(parts, start)).toBe(expected);
});

test('only the uncommitted entries that are not replayed count as skipped', () => {
  const skipped = [one, two].map((parts) => planOf([...parts, entry(3n), entry(4n)]).skippedEntries);
  expect(skipped).toEqual([0, 2]);
});

test('a log that contradicts the snapshot is rejected', () => {
  const head = { index: 2n, term: 7n, membership: new Membership() };
  expect(() => plan(two, { head, stateIndex: 2n })).toThrow('different histories');
});
