import { createGrpcListener } from '@tikv-client/transport';
import type { Handlers, Listener } from '@tikv-client/transport';
import { networkInterfaces } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { atAnyAddress } from './any-address.js';

const page: Handlers = { http: () => ({ status: 200, body: 'here' }) };

test('0.0.0.0 listens on both IPv4 and IPv6', async (context) => {
  const addresses = Object.values(networkInterfaces()).flatMap((of) => of?.map(({ address }) => address) ?? []);
  if (!addresses.includes('::1')) context.skip('this machine has no IPv6');
  const server = await atAnyAddress(createGrpcListener()).listen(page, { address: '0.0.0.0:0' });
  onTestFinished(() => server.close());
  const port = server.address.replace(/^.*:/, '');
  for (const host of ['127.0.0.1', '[::1]']) {
    expect(await (await fetch(`http://${host}:${port}/`)).text()).toBe('here');
  }
});

test('a host without IPv6 falls back to IPv4, and other errors are thrown', async () => {
  const inner = createGrpcListener();
  const failingWith = (code: string): Listener => ({
    listen: async (handlers, options) => {
      if (options.address.startsWith('[')) throw Object.assign(new Error(code), { code });
      return inner.listen(handlers, options);
    },
  });
  const server = await atAnyAddress(failingWith('EAFNOSUPPORT')).listen(page, { address: '0.0.0.0:0' });
  expect(server.address).toMatch(/^0\.0\.0\.0:/);
  await server.close();
  await expect(atAnyAddress(failingWith('EADDRINUSE')).listen(page, { address: '0.0.0.0:0' })).rejects.toThrow(
    'EADDRINUSE',
  );
});
