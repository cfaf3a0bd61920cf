import { systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { createHttp2Listener, createHttp2Transport } from '../src/index.js';

test('connections originate from localAddress', async () => {
  // Linux has all of 127.0.0.0/8. Other systems may have only 127.0.0.1.
  const localAddress = process.platform === 'linux' ? '127.0.0.9' : '127.0.0.1';
  const unary = { '/a.Service/WhoAmI': (_: Uint8Array, { peer }: { readonly peer: string }) => Buffer.from(peer) };
  const server = await createHttp2Listener().listen({ unary }, { address: '127.0.0.1:0' });
  const channel = createHttp2Transport({ localAddress }).open(server.address);
  const peer = await new Promise<string>((resolve) => {
    const options = { deadline: systemClock.monotonic() + 10_000 };
    channel.unary('/a.Service/WhoAmI', new Uint8Array(), options, (failure, answer) => {
      resolve(failure?.message ?? Buffer.from(answer ?? []).toString());
    });
  });
  expect(peer.replace(/:\d+$/, '')).toBe(localAddress);
  channel.close();
  await server.close();
  expect(() => createHttp2Transport({ localAddress: 'here' })).toThrow('localAddress: must be an IP address');
});
