import { createMessage, MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import { expect, test } from 'vitest';
import { DelayedAcks } from './delayed-acks.js';

const leader = 1n;
const has = (index: bigint, more: Partial<Message> = {}): Message =>
  createMessage({ type: MessageType.MsgAppResp, to: leader, term: 3n, index, ...more });

test('a repeated acknowledgement waits for the tick, and a newer one supersedes it', () => {
  const acks = new DelayedAcks();
  const [five, again, six] = [has(5n), has(5n), has(6n)];
  expect(acks.admit(five)).toBe(true);
  expect(acks.admit(again)).toBe(false);
  expect(acks.admit(six)).toBe(true);
  expect(acks.tick()).toEqual([]);
  expect(acks.admit(again)).toBe(false);
  expect(acks.tick()).toEqual([again]);
  expect(acks.tick()).toEqual([]);
});

test('other messages, rejections, and acknowledgements for another term or member are sent at once', () => {
  const acks = new DelayedAcks();
  acks.admit(has(5n));
  const others = [
    createMessage({ type: MessageType.MsgHeartbeatResp, to: leader, term: 3n }),
    has(5n, { reject: true }),
    has(5n, { term: 4n }),
  ];
  expect([has(5n), ...others].filter((message) => acks.admit(message))).toEqual(others);
  expect(acks.admit(has(5n, { to: 2n }))).toBe(true);
});

test('an acknowledgement is sent at once after a pause or a dropped message', () => {
  const acks = new DelayedAcks();
  acks.admit(has(5n));
  acks.forget(leader);
  expect(acks.admit(has(5n))).toBe(true);
  for (let ticks = 0; ticks < 2; ticks += 1) acks.tick();
  expect(acks.admit(has(5n))).toBe(true);
});
