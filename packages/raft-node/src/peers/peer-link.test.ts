import { createMessage, EntryType, MessageType } from '@tikv-client/raft';
import type { Message } from '@tikv-client/raft';
import { silentLogger, SimulatedClock } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { Channel, Transport } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { PeerLink } from './peer-link.js';
import { decodeMessages } from './peer-protocol.js';

/** Opens a link whose peer the test controls. */
function openLink(takesMore = true) {
  const left: Message[] = [];
  const events: string[] = [];
  /** The control stream, then the data stream. */
  const calls: Parameters<Channel['stream']>[] = [];
  const channel = {
    stream(...given: Parameters<Channel['stream']>) {
      calls.push(given);
      const isControl = calls.length === 1;
      const send = (batch: Uint8Array): boolean => left.push(...decodeMessages(batch)) > 0 && (isControl || takesMore);
      return { send, end: () => undefined, cancel: () => undefined };
    },
    close: () => undefined,
  };
  const link = new PeerLink({ clusterId: 1n, from: 1n, to: 2n }, ['http://m2:2380'], {
    clock: new SimulatedClock(),
    logger: { ...silentLogger, warn: (message) => void (message.startsWith('dropped') && events.push('dropped')) },
    transport: { open: () => channel } as unknown as Transport,
    onReady: () => events.push('ready'),
    onUnreachable: () => events.push('unreachable'),
    onRemoved: () => undefined,
  });
  return {
    link,
    left,
    events,
    accept: () => {
      for (const [, options] of calls) options.onMetadata?.([]);
    },
    drain: () => {
      takesMore = true;
      calls[1]![2].onDrain?.();
    },
    breakOff: () => calls[0]![2].onEnd({ code: StatusCode.UNAVAILABLE, message: 'lost' }),
  };
}

const entries = [{ type: EntryType.EntryNormal, term: 0n, index: 0n, data: Uint8Array.of(7) }];
const proposal = createMessage({ type: MessageType.MsgProp, to: 2n, from: 1n, entries });
const vote = createMessage({ type: MessageType.MsgVote, to: 2n, from: 1n, term: 3n });

// If proposals were sent earlier and the peer's response were lost, they would be repeated although they may have
// arrived.
test('proposals are held back until the peer accepts the stream', () => {
  const { link, left, events, accept, breakOff } = openLink();
  expect(link.send([proposal, vote])).toBe(false);
  expect(left.map(({ type }) => type)).toEqual([MessageType.MsgVote]);
  accept();
  expect(link.send([proposal])).toBe(true);
  expect(left).toHaveLength(2);
  breakOff();
  expect(link.send([vote])).toBe(false);
  expect(events).toEqual(['ready', 'unreachable']);
});

test('the queue of a blocked connection is bounded', () => {
  const { link, events, accept, drain } = openLink(false);
  accept();
  const large = [{ ...entries[0]!, data: new Uint8Array(1024 * 1024) }];
  const messages = Array.from({ length: 50 }, () => ({ ...proposal, entries: large }));
  // One of them has been sent, and is not in the queue.
  expect(messages.filter((message) => link.send([message]))).toHaveLength(3);
  expect(link.send([vote]), 'others are not held up by proposals').toBe(true);
  drain();
  expect(events).toEqual(['ready', 'ready']);
  expect(link.send([proposal])).toBe(true);
});

const append = createMessage({ type: MessageType.MsgApp, to: 2n, from: 1n, term: 3n, index: 5n, entries });

test('the queue counts the memory of tiny messages, and logs when it drops them', () => {
  const { link, events, accept } = openLink(false);
  accept();
  let queued = 0;
  while (link.send([append])) queued += 1;
  expect(queued).toBeLessThan((32 * 1024 * 1024) / 256);
  expect(events).toEqual(['ready', 'dropped']);
});

test('an append is repeated without its entries until the follower responds', () => {
  const { link, left, accept } = openLink();
  accept();
  link.send([append, append]);
  link.onAppendResponse();
  link.send([append, { ...append, term: 4n }]);
  expect(left.map((message) => message.entries.length)).toEqual([1, 0, 1, 1]);
});
