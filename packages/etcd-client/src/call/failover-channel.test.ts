import type { Channel } from '@tikv-client/http2';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { createFailoverEndpoints } from './failover-channel.js';
import { resolveEtcdClientOptions } from './options.js';
import type { Stall } from './stall.js';

test('a response that stops midway is reported at most a quarter of the attempt timeout late', async () => {
  const clock = new SimulatedClock();
  let bytesReceived = 0;
  const member: Partial<Channel> = {
    state: 'ready',
    get bytesReceived() {
      return bytesReceived;
    },
    unary(_path, _request, options) {
      options.onMetadata?.([]);
      return () => {};
    },
    close() {},
  };
  const settings = resolveEtcdClientOptions({ endpoints: 'member:2379', attemptTimeoutMs: 1_000 });
  const deps = { transport: { open: () => member as Channel }, clock, random: new SeededRandom(1) };
  const channel = createFailoverEndpoints(settings, deps, () => []).channel('member:2379');
  const stalls: Stall[] = [];
  const options = { deadline: Infinity, movable: true, onStall: (stall: Stall) => void stalls.push(stall) };
  channel.unary('/etcdserverpb.KV/Range', new Uint8Array(0), options, () => {});
  await clock.advance(100);
  bytesReceived += 1;
  await clock.advance(1_250);
  channel.close();
  expect(stalls).toEqual([{ waitedMs: 1_250, hasBegun: true }]);
});
