import { createMessage, MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import { expect, test } from 'vitest';
import { Acknowledgements } from './acknowledgements.js';

const leader = 1n;
const has = (index: bigint, more: Partial<Message> = {}): Message =>
  createMessage({ type: MessageType.MsgAppResp, to: leader, term: 3n, index, ...more });

test('what repeats the last acknowledgement waits for the heartbeat, and is needless once there is a newer one', () => {
  const acknowledgements = new Acknowledgements();
  const [five, again, six] = [has(5n), has(5n), has(6n)];
  expect(acknowledgements.pass(leader, [five])).toEqual([five]);
  expect(acknowledgements.pass(leader, [again])).toEqual([]);
  expect(acknowledgements.pass(leader, [six])).toEqual([six]);
  expect(acknowledgements.tick()).toEqual([]);
  expect(acknowledgements.pass(leader, [again])).toEqual([]);
  expect(acknowledgements.tick()).toEqual([[leader, again]]);
  expect(acknowledgements.tick()).toEqual([]);
});

test('all else leaves at once: other messages, refusals, what is for another term or another member', () => {
  const acknowledgements = new Acknowledgements();
  acknowledgements.pass(leader, [has(5n)]);
  const others = [
    createMessage({ type: MessageType.MsgHeartbeatResp, to: leader, term: 3n }),
    has(5n, { reject: true }),
    has(5n, { term: 4n }),
  ];
  expect(acknowledgements.pass(leader, [has(5n), ...others])).toEqual(others);
  expect(acknowledgements.pass(2n, [has(5n, { to: 2n })])).toHaveLength(1);
});

test('a leader that has heard nothing for some time, or may have missed something, is answered at once', () => {
  const acknowledgements = new Acknowledgements();
  acknowledgements.pass(leader, [has(5n)]);
  acknowledgements.forget(leader);
  expect(acknowledgements.pass(leader, [has(5n)])).toHaveLength(1);
  for (let ticks = 0; ticks < 2; ticks += 1) acknowledgements.tick();
  expect(acknowledgements.pass(leader, [has(5n)])).toHaveLength(1);
});
