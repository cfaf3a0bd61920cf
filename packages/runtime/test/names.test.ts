import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { connectToHost, lookupHost } from '../src/index.js';
import { NameResolver } from '../src/system/names/name-resolver.js';
import { parseResolverConfig, queryNames } from '../src/system/names/resolver-config.js';
import type { ResolverSettings } from '../src/system/names/resolver-config.js';
import { startNameServer } from './name-server.js';
import type { NameRecord } from './name-server.js';

const plain: ResolverSettings = {
  hosts: undefined,
  nsswitch: 'passwd: files\nhosts:  files dns # comment\n',
  resolvConf: '',
  localDomain: undefined,
  resOptions: undefined,
  hostName: 'own',
};

async function create(records: Record<string, NameRecord>, settings: Partial<ResolverSettings> = {}) {
  const server = await startNameServer(records);
  const getaddrinfo = vi.fn<(host: string) => Promise<readonly string[]>>(async () => ['127.0.0.99']);
  const cancelled: Resolver[] = [];
  const resolver = new NameResolver({
    readSettings: async () => ({ ...plain, ...settings }),
    createClient: () => {
      // A query for a silent name outlasts the test, unless the test asks for a timeout.
      const client = new Resolver(
        settings.resOptions === 'timeout:1' ? { timeout: 500, tries: 1 } : { timeout: 60_000 },
      );
      client.setServers([server.address]);
      const cancel = client.cancel.bind(client);
      onTestFinished(cancel);
      client.cancel = () => {
        cancelled.push(client);
        cancel();
      };
      return client;
    },
    getaddrinfo,
    getnameinfo: async () => ['from-libc'],
  });
  return { server, resolver, getaddrinfo, cancelled };
}

describe('slow names', () => {
  test('a hundred silent names delay neither DNS nor the hosts file, and use no thread', async () => {
    const dead = Array.from({ length: 100 }, (_, at) => `dead-${at}.test`);
    const records = { ...Object.fromEntries(dead.map((name) => [name, 'silent' as const])), 'b.test': ['127.0.0.2'] };
    const { server, resolver, getaddrinfo } = await create(records, { hosts: '127.0.0.3 listed' });
    const stop = new AbortController();
    const pending: Promise<unknown>[] = [];
    for (const name of dead) {
      pending.push(resolver.addressesOf(name, stop.signal).catch((error: unknown) => error));
      await server.queried(name);
    }
    expect(await resolver.addressesOf('b.test')).toEqual(['127.0.0.2']);
    expect(await resolver.addressesOf('listed')).toEqual(['127.0.0.3']);
    stop.abort('stopped');
    expect(new Set(await Promise.all(pending))).toEqual(new Set(['stopped']));
    expect(getaddrinfo).not.toHaveBeenCalled();
  });

  test('concurrent callers share a lookup, and a later caller gets fresh addresses', async () => {
    const records = { 'a.test': ['127.0.0.1'] };
    const { server, resolver } = await create(records);
    const [first, second] = await Promise.all([resolver.addressesOf('a.test'), resolver.addressesOf('a.test')]);
    expect([first, second, server.queries]).toEqual([['127.0.0.1'], ['127.0.0.1'], ['a.test']]);
    expect(first).not.toBe(second);
    records['a.test'] = ['127.0.0.2'];
    expect(await resolver.addressesOf('a.test')).toEqual(['127.0.0.2']);
  });

  test('the queries are cancelled when the last caller leaves, and the next caller starts again', async () => {
    const records: Record<string, NameRecord> = { 'a.test': 'silent' };
    const { server, resolver, cancelled } = await create(records);
    const callers = [new AbortController(), new AbortController()];
    const lookups = callers.map(({ signal }) => resolver.addressesOf('a.test', signal));
    await server.queried('a.test');
    for (const [at, caller] of callers.entries()) {
      expect(cancelled).toHaveLength(0);
      caller.abort(at);
      await expect(lookups[at]).rejects.toBe(at);
    }
    expect(cancelled).toHaveLength(1);
    records['a.test'] = ['127.0.0.1'];
    expect(await resolver.addressesOf('a.test')).toEqual(['127.0.0.1']);
  });

  test('retries join an abandoned call of getaddrinfo, which cannot be cancelled', async () => {
    const { resolver, getaddrinfo } = await create({}, { nsswitch: 'hosts: files ldap dns' });
    let finish = (_addresses: string[]): void => {};
    getaddrinfo.mockReturnValue(new Promise((resolve) => (finish = resolve)));
    const first = new AbortController();
    const abandoned = resolver.addressesOf('a.test', first.signal);
    await expect.poll(() => getaddrinfo).toHaveBeenCalled();
    first.abort('left');
    await expect(abandoned).rejects.toBe('left');
    const retry = resolver.addressesOf('a.test');
    await resolver.namesOf('127.0.0.1');
    finish(['127.0.0.5']);
    expect(await retry).toEqual(['127.0.0.5']);
    expect(getaddrinfo).toHaveBeenCalledOnce();
  });

  test('a reverse lookup can be cancelled, and the hosts file needs none', async () => {
    const name = '9.0.0.127.in-addr.arpa';
    const { server, resolver, cancelled } = await create({ [name]: 'silent' }, { hosts: '127.0.0.3 a.test a' });
    const stop = new AbortController();
    const pending = resolver.namesOf('127.0.0.9', stop.signal);
    await server.queried(name);
    expect(await resolver.namesOf('127.0.0.3')).toEqual(['a.test', 'a']);
    stop.abort('left');
    await expect(pending).rejects.toBe('left');
    expect([cancelled.length, server.queries]).toEqual([1, [name]]);
  });
});

describe('a slow name server', () => {
  /** Only `a.test` exists, and its answer takes `delayMs`. The clients time out as c-ares does, but take no time. */
  function createSlow(resolvConf: string, delayMs: number) {
    const types: string[] = [];
    const createClient = ({ timeout = 2_000 }): Resolver => {
      let firstName: string | undefined;
      const query = (type: string, addresses: string[]) => async (name: string) => {
        types.push(type);
        if (name !== (firstName ??= name)) timeout = 250;
        if (name === 'a.test' && delayMs < timeout) return addresses;
        throw Object.assign(new Error(name), { code: name === 'a.test' ? 'ETIMEOUT' : 'ENOTFOUND' });
      };
      return { resolve4: query('A', ['127.0.0.1']), resolve6: query('AAAA', ['::1']) } as Resolver;
    };
    const libc = () => expect.unreachable();
    const readSettings = async () => ({ ...plain, resolvConf });
    return { types, resolver: new NameResolver({ readSettings, createClient, getaddrinfo: libc, getnameinfo: libc }) };
  }

  test.each(['', 'search x y z\noptions ndots:5'])('gets as much time as from libc, with %j', async (resolvConf) => {
    expect(await createSlow(resolvConf, 4_500).resolver.addressesOf('a.test')).toEqual(['::1', '127.0.0.1']);
    const tooSlow = createSlow(`${resolvConf}\noptions timeout:4`, 4_500);
    await expect(tooSlow.resolver.addressesOf('a.test')).rejects.toMatchObject({ code: 'EAI_AGAIN' });
  });

  test('gets no queries for IPv6 addresses with the option no-aaaa', async () => {
    const { resolver, types } = createSlow('options no-aaaa', 0);
    expect([await resolver.addressesOf('a.test'), types]).toEqual([['127.0.0.1'], ['A']]);
  });
});

describe("the system's rules", () => {
  test('the hosts file comes first, ignores case and comments, and has all its lines read', async () => {
    const hosts =
      '127.0.0.2 x A.test\r\n# 127.0.0.8 a.test\n127.0.0.3\ta.test\n127.0.0.9 y # a.test\n::1 a.test\nbad a.test';
    const { server, resolver } = await create({ 'a.test': ['127.0.0.1'] }, { hosts });
    expect(await resolver.addressesOf('a.TEST')).toEqual(['::1', '127.0.0.2', '127.0.0.3']);
    expect(server.queries).toEqual([]);
  });

  test.each<[Partial<ResolverSettings>, string, string]>([
    [{ resolvConf: 'search x y.' }, 'a', 'a.x a.y a'],
    [{ resolvConf: 'search x y' }, 'a.b', 'a.b a.b.x a.b.y'],
    [{ resolvConf: 'search x y' }, 'a.', 'a.'],
    [{ resolvConf: 'search x\noptions ndots:5 edns0' }, 'a.b', 'a.b.x a.b'],
    [{ resolvConf: 'search x\noptions ndots:5', resOptions: 'ndots:0' }, 'a', 'a a.x'],
    [{ resolvConf: 'search x\ndomain y\n;search z' }, 'a', 'a.y a'],
    [{ resolvConf: 'search x', localDomain: 'y z' }, 'a', 'a.y a.z a'],
    [{ resolvConf: 'search .', hostName: 'own.x' }, 'a', 'a'],
    [{ hostName: 'own.x.y' }, 'a', 'a.x.y a'],
  ])('with %j, %s is queried as %s', (settings, host, names) => {
    expect(queryNames(parseResolverConfig({ ...plain, ...settings })!, host).join(' ')).toBe(names);
  });

  test('the search passes missing names, names without addresses and failed servers', async () => {
    const records = { 'a.x': [], 'a.y': 'servfail', 'a.z': ['127.0.0.4'], a: ['127.0.0.5'] } as const;
    const { resolver } = await create(records, { resolvConf: 'search w x y z' });
    expect(await resolver.addressesOf('a')).toEqual(['127.0.0.4']);
  });

  test('a timeout skips the later search domains', async () => {
    const settings = { resolvConf: 'search x y', resOptions: 'timeout:1' };
    const { server, resolver } = await create({ 'a.x': 'silent', 'a.y': ['127.0.0.4'] }, settings);
    await expect(resolver.addressesOf('a')).rejects.toMatchObject({ code: 'EAI_AGAIN' });
    await server.queried('a');
    expect([...new Set(server.queries)]).toEqual(['a.x', 'a']);
  });

  test('a missing name fails as with dns.lookup', async () => {
    const { resolver } = await create({});
    const error = { code: 'ENOTFOUND', hostname: 'a.test', message: 'getaddrinfo ENOTFOUND a.test' };
    await expect(resolver.addressesOf('a.test')).rejects.toMatchObject(error);
  });

  const desktop = 'hosts: files mdns4_minimal [NOTFOUND=return] dns myhostname';
  const resolved = 'hosts: mymachines resolve [!UNAVAIL=return] files myhostname dns';
  test.each<[Partial<ResolverSettings>, string, 'libc' | 'DNS']>([
    [{ nsswitch: undefined }, 'a.test', 'DNS'],
    [{ nsswitch: 'hosts: dns files' }, 'a.test', 'libc'],
    [{ nsswitch: 'hosts: files' }, 'a.test', 'libc'],
    [{ nsswitch: 'hosts: files [NOTFOUND=return] dns' }, 'a.test', 'libc'],
    [{ nsswitch: desktop }, 'a.test', 'DNS'],
    [{ nsswitch: desktop }, 'a.cluster.local', 'DNS'],
    [{ nsswitch: desktop }, 'printer.local', 'libc'],
    [{ nsswitch: desktop }, 'own', 'libc'],
    [{ nsswitch: desktop }, 'missing.test', 'libc'],
    [{ nsswitch: resolved, resolvConf: 'nameserver 127.0.0.53' }, 'a.test', 'DNS'],
    [{ nsswitch: resolved, resolvConf: 'nameserver 127.0.0.1' }, 'a.test', 'libc'],
    [{}, 'own', 'DNS'],
    [{}, '127.1', 'libc'],
    [{}, 'app.localhost', 'libc'],
  ])('with %j, %s is resolved by %s', async (settings, host, source) => {
    const known = ['a.test', 'a.cluster.local', 'printer.local', 'own', '127.1', 'app.localhost'];
    const { resolver } = await create(Object.fromEntries(known.map((name) => [name, ['127.0.0.1']])), settings);
    expect(await resolver.addressesOf(host)).toEqual([source === 'DNS' ? '127.0.0.1' : '127.0.0.99']);
  });

  test('a name whose server fails is not passed on to getaddrinfo', async () => {
    const { resolver } = await create({ 'a.test': 'servfail' }, { nsswitch: desktop });
    await expect(resolver.addressesOf('a.test')).rejects.toMatchObject({ code: 'EAI_AGAIN' });
  });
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
