// `npm run peers names` compares the clients with `net.connect` on faulty name servers.
import dns from 'node:dns';
import type { LookupAddress } from 'node:dns';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { connectToHost, lookupAddress, lookupHost } from '../src/index.js';

type Done = (error: Error | null, found?: LookupAddress[]) => void;

afterEach(() => void vi.restoreAllMocks());

/** Replaces `dns.lookup`, and returns the callbacks of its calls. */
function holdLookups(): Done[] {
  const calls: Done[] = [];
  vi.spyOn(dns, 'lookup').mockImplementation(((_: string, __: object, done: Done) => calls.push(done)) as never);
  return calls;
}

test('retries join an abandoned lookup, and other names do not wait for it', async () => {
  const calls = holdLookups();
  const first = new AbortController();
  const abandoned = lookupHost('slow.test', first.signal);
  first.abort(new Error('gave up'));
  await expect(abandoned).rejects.toThrow('gave up');
  const [retry, other] = [lookupHost('slow.test'), lookupHost('quick.test')];
  expect(calls).toHaveLength(2);
  calls[1]!(null, [{ address: '127.0.0.3', family: 4 }]);
  expect(await other).toEqual(['127.0.0.3']);
  calls[0]!(null, [{ address: '127.0.0.2', family: 4 }]);
  expect(await retry).toEqual(['127.0.0.2']);
});

test('neither a failure nor an address is cached', async () => {
  const calls = holdLookups();
  const failing = lookupHost('a.test');
  calls.pop()!(new Error('getaddrinfo EAI_AGAIN a.test'));
  await expect(failing).rejects.toThrow('EAI_AGAIN');
  for (const address of ['127.0.0.2', '127.0.0.3']) {
    const found = lookupHost('a.test');
    calls.pop()!(null, [{ address, family: 4 }]);
    expect(await found).toEqual([address]);
  }
});

test("an address has the system's name, and all its names in DNS if that responds", async () => {
  vi.spyOn(dns.promises, 'lookupService').mockResolvedValue({ hostname: 'a.test', service: '0' });
  const reverse = vi.spyOn(dns.promises.Resolver.prototype, 'reverse').mockResolvedValue(['b.test', 'a.test']);
  expect(await lookupAddress('127.0.0.2')).toEqual(['a.test', 'b.test']);
  reverse.mockRejectedValue(new Error('ESERVFAIL'));
  expect(await lookupAddress('127.0.0.2')).toEqual(['a.test']);
});

test('an abandoned reverse lookup occupies no thread', async () => {
  const service = vi.spyOn(dns.promises, 'lookupService').mockRejectedValue(new Error('ENOTFOUND'));
  vi.spyOn(dns.promises.Resolver.prototype, 'reverse').mockRejectedValue(new Error('ECANCELLED'));
  const caller = new AbortController();
  const names = lookupAddress('127.0.0.2', caller.signal);
  caller.abort(new Error('decided'));
  await expect(names).rejects.toThrow('decided');
  expect(service).not.toHaveBeenCalled();
});

test('localhost resolves, and can be dialled', async () => {
  expect(await lookupHost('localhost')).toContain('127.0.0.1');
  const server = createServer((socket) => socket.end()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  for (const autoSelectFamily of [true, false]) {
    await once(connectToHost({ host: 'localhost', port, autoSelectFamily }).resume(), 'end');
  }
});
