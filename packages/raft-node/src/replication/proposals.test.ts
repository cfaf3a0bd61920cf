import { createMessage, MessageType } from '@tikv-client/raft';
import type { Entry } from '@tikv-client/raft';
import type { ReplicationError } from '@tikv-client/replication';
import { PendingCalls } from '@tikv-client/replication/internal';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { maxBatchDelayMs } from './group-commit.js';
import { payloadOf, Session } from './proposal-format.js';
import { Proposals } from './proposals.js';

interface Member {
  isLeader: boolean;
  isBatchInFlight?: boolean;
  isTransferring?: boolean;
  term?: bigint;
}

/** Proposals on a fake driver. `given` has the letters of each batch that Raft received. */
function create(member: Member) {
  const clock = new SimulatedClock();
  const given: string[] = [];
  const textOf = ({ data }: Entry): string => Buffer.from(payloadOf(data)).toString();
  const termNow = (): bigint => member.term ?? 1n;
  const proposals = new Proposals(
    {
      propose: (entries) => {
        given.push(entries.map(textOf).join(''));
        return { term: termNow(), isTermBound: true };
      },
      get currentTerm() {
        return termNow();
      },
      get leadership() {
        return member.isLeader ? { term: termNow(), isTransferring: member.isTransferring === true } : undefined;
      },
      get isBatchInFlight() {
        return member.isBatchInFlight === true;
      },
    },
    { clock, random: new SeededRandom(1) },
  );
  const calls = new PendingCalls(clock, 5_000, () => new Error('too late'));
  const failed: string[] = [];
  const propose = (letter: string): void => {
    const call = calls.begin<void>({});
    call.promise.catch((error: ReplicationError) => failed.push(`${letter}: ${error.code}, ${error.outcome}`));
    proposals.add('state-machine', Buffer.from(letter), call);
  };
  /** Forwards another member's proposal for the leader of a term. An earlier version names no term, and sends 0. */
  const forward = (letter: string, logTerm = 0n): void => {
    const entry = new Session(new SeededRandom(2)).encode('state-machine', 1, Buffer.from(letter));
    proposals.addForwarded(createMessage({ type: MessageType.MsgProp, logTerm, entries: [entry] }));
  };
  return { clock, given, failed, proposals, propose, forward };
}

test('a leader batches local and forwarded proposals while its previous batch is in flight', async () => {
  const member: Member = { isLeader: true, isBatchInFlight: true };
  const { clock, given, proposals, propose, forward } = create(member);
  propose('a');
  await clock.advance(0.5);
  forward('b');
  await clock.advance(0.5);
  propose('c');
  await clock.advance(0.5);
  expect(given).toEqual([]);
  member.isBatchInFlight = false;
  proposals.resume();
  await clock.advance(0);
  expect(given.map((letters) => Array.from(letters).sort().join(''))).toEqual(['abc']);
  await clock.advance(10);
  expect(given, 'nothing goes twice').toHaveLength(1);
});

test('a proposal waits for the previous batch no longer than maxBatchDelayMs, however many follow it', async () => {
  const { clock, given, propose } = create({ isLeader: true, isBatchInFlight: true });
  propose('a');
  await clock.advance(maxBatchDelayMs - 0.5);
  propose('b');
  await clock.advance(0.4);
  expect(given).toEqual([]);
  await clock.advance(0.1);
  expect(given).toEqual(['ab']);
  expect(clock.monotonic()).toBeCloseTo(maxBatchDelayMs);
});

test('an idle leader delays no proposal, whatever the size of the previous batch', async () => {
  const { clock, given, propose } = create({ isLeader: true });
  for (const letter of 'abcd') propose(letter);
  await clock.advance(0);
  propose('e');
  await clock.advance(0);
  expect(given).toEqual(['abcd', 'e']);
});

test('a follower forwards the proposals of one event-loop iteration together', async () => {
  const { clock, given, propose } = create({ isLeader: false });
  propose('a');
  propose('b');
  await clock.advance(0);
  expect(given).toEqual(['ab']);
});

test('a long queue is split into several messages', async () => {
  const member: Member = { isLeader: true, isTransferring: true };
  const { clock, given, proposals, propose, forward } = create(member);
  for (const letter of 'abc') propose(letter.repeat(500_000));
  forward('d'.repeat(500_000));
  propose('e'.repeat(1_500_000));
  propose('f');
  await clock.advance(0);
  member.isTransferring = false;
  proposals.flush();
  expect(given.map((letters) => [...new Set(letters)].join(''))).toEqual(['da', 'bc', 'e', 'f']);
  proposals.flush();
  expect(given, 'nothing goes twice').toHaveLength(4);
});

test('proposals wait during a leadership transfer, and forwarded ones are valid only in their term', async () => {
  const member: Member = { isLeader: true, isTransferring: true };
  const { clock, given, proposals, propose, forward } = create(member);
  propose('a');
  forward('b', 1n);
  await clock.advance(0);
  expect(given).toEqual([]);
  // The transfer has failed, and this member is still the leader.
  member.isTransferring = false;
  proposals.flush();
  expect(given).toEqual(['ba']);
  forward('c', 1n);
  member.isTransferring = true;
  await clock.advance(0);
  Object.assign(member, { isTransferring: false, term: 3n });
  forward('d', 3n);
  await clock.advance(0);
  expect(given).toEqual(['ba', 'd']);
});

test('a proposal that is not applied when a later term starts is repeated, once', async () => {
  const member: Member = { isLeader: false, term: 4n };
  const { clock, given, proposals, propose } = create(member);
  propose('a');
  await clock.advance(0);
  proposals.onTermStarted(4n, Infinity);
  await clock.advance(0);
  expect(given, 'its own term has just begun').toEqual(['a']);
  member.term = 5n;
  proposals.onTermStarted(5n, Infinity);
  proposals.onTermStarted(5n, Infinity);
  await clock.advance(0);
  expect(given).toEqual(['a', 'a']);
});

test.each([false, true])('a repeated proposal stays ahead of later ones (leader: %s)', async (isLeader) => {
  const member: Member = { isLeader: false, term: 4n };
  const { clock, given, proposals, propose } = create(member);
  propose('a');
  await clock.advance(0);
  Object.assign(member, { isLeader, term: 5n });
  propose('b');
  await clock.advance(100);
  expect(given, 'the outcome of term 4 is not known yet').toEqual(['a']);
  proposals.onTermStarted(5n, Infinity);
  await clock.advance(100);
  expect(given).toEqual(['a', 'ab']);
});

test('a lost proposal fails instead of being repeated after a later one was applied', async () => {
  const member: Member = { isLeader: false, term: 4n };
  const { clock, given, failed, proposals, propose } = create(member);
  for (const letter of 'abc') propose(letter);
  await clock.advance(0);
  proposals.resolve(2, undefined);
  member.term = 5n;
  proposals.onTermStarted(5n, Infinity);
  await clock.advance(0);
  expect(given).toEqual(['abc', 'c']);
  expect(failed).toEqual(['a: timeout-leader-lost, not-applied']);
});

test('the pending bytes include the bookkeeping overhead of a tiny proposal', async () => {
  const { clock, proposals, propose } = create({ isLeader: false });
  propose('a');
  expect(proposals.bytes).toBeGreaterThan(500);
  await clock.advance(0);
  proposals.resolve(1, undefined);
  expect(proposals.bytes).toBe(0);
});

test('a proposal that a snapshot may contain is not repeated', async () => {
  const { clock, given, proposals, propose } = create({ isLeader: false });
  propose('a');
  await clock.advance(0);
  proposals.onSnapshot();
  propose('b');
  await clock.advance(0);
  proposals.onTermStarted(2n, Infinity);
  await clock.advance(0);
  expect(given).toEqual(['a', 'b', 'b']);
});
