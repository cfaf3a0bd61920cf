import type { Member } from '@tikv-client/replication';
import { silentLogger, SimulatedClock } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { Peers } from './peers.js';

const members: readonly Member[] = [1n, 2n, 3n].map((id) => ({
  id,
  name: '',
  peerUrls: [`http://m${id}:2380`],
  clientUrls: [],
  isLearner: false,
}));

test('the link to a removed member lingers, and no link is opened after close', async () => {
  const clock = new SimulatedClock();
  const open = new Set<string>();
  const transport = {
    open(address: string) {
      open.add(address);
      const stream = { send: () => true, end: () => undefined, cancel: () => undefined };
      return { stream: () => stream, close: () => open.delete(address) };
    },
  } as unknown as Transport;
  const nothing = (): void => undefined;
  const events = { onReady: nothing, onUnreachable: nothing, onRemoved: nothing };
  const peers = new Peers(1n, 1n, [], { clock, logger: silentLogger, transport, ...events });
  peers.update(members);
  expect([...open]).toEqual(['m2:2380', 'm3:2380']);
  peers.update(members.slice(0, 2));
  expect(open.size).toBe(2);
  await clock.advance(1_000);
  expect([...open]).toEqual(['m2:2380']);
  peers.update(members.slice(0, 1));
  peers.close();
  expect(clock.pendingTimers, 'a process could not end').toBe(0);
  // The applier can still change the members after close.
  peers.update(members);
  expect([...open]).toEqual([]);
});
