import { ConfigError } from '@tikv-client/errors';
import { SimulatedClock, silentLogger, systemClock } from '@tikv-client/runtime';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  MappedTransport,
  MemoryNetwork,
  createGrpcListener,
  createGrpcTransport,
  resolveAddressMap,
} from '../src/index.js';
import type { AddressMap, ChannelOptions, Transport } from '../src/index.js';
import { OpenStream, bytes, callUnary, text, within } from './calls.js';
import { makeCertificates } from './certificates.js';

const echo = { unary: { '/e.E/Say': (request: Uint8Array) => request } };

function mapped(inner: Transport, map?: AddressMap): MappedTransport {
  const mapper = map === undefined ? undefined : resolveAddressMap(map, 'addressMap');
  return new MappedTransport(inner, { mapper, isAdvertised: (address) => address !== 'seed:1', logger: silentLogger });
}

describe('resolveAddressMap', () => {
  const table = { 'PD-0:2379': 'a:1', 'pd-0': 'b', 'http://pd-1:2379': 'a:2', '[fd00::1]': '[::1]', 'a:1': 'c:3' };

  test.each([
    ['pd-0:2379', 'a:1'],
    ['Pd-0:2380', 'b:2380'],
    ['pd-1:2379', 'a:2'],
    ['[fd00::1]:20160', '[::1]:20160'],
    ['Other:1', 'Other:1'],
    ['constructor:1', 'constructor:1'],
  ])('a table maps %s to %s', (address, target) => {
    expect(resolveAddressMap(table, 'addressMap')(address)).toBe(target);
    expect(resolveAddressMap(new Map(Object.entries(table)), 'addressMap')(address)).toBe(target);
  });

  test.each<[unknown, RegExp]>([
    ['a:1=b:2', /must be a function or a table/],
    [null, /must be a function or a table/],
    [[['a:1', 'b:2']], /must be a function or a table/],
    [Promise.resolve({}), /must be a function or a table/],
    [{ 'a:0': 'b:1' }, /keys must be host:port or host/],
    [{ '*.svc': 'b' }, /keys must be host:port or host/],
    [{ 'a:1': 'b' }, /must map a:1 to host:port/],
    [{ 'a:1': 2379 }, /must map a:1 to host:port/],
    [{ a: 'b:1' }, /must map a to a host without a port/],
    [{ 'a:1': 'b:1', 'A:1': 'b:2' }, /maps a:1 to two different addresses/],
  ])('rejects %j', (map, message) => {
    expect(() => resolveAddressMap(map as AddressMap, 'addressMap')).toThrow(ConfigError);
    expect(() => resolveAddressMap(map as AddressMap, 'addressMap')).toThrow(message);
  });
});

describe('MappedTransport', () => {
  async function setUp(map?: AddressMap) {
    const clock = new SimulatedClock();
    const network = new MemoryNetwork({ clock });
    const server = await network.listen(echo, { address: 'local:1' });
    const transport = mapped(network, map);
    const say = async (address: string): Promise<string> => {
      const channel = transport.open(address);
      const outcome = await clock.runUntil(callUnary(channel, '/e.E/Say', bytes('hi'), within(clock, 1000)));
      channel.close();
      return outcome?.failure?.message ?? text(outcome?.response);
    };
    return { clock, server, transport, say };
  }

  test('connects to the mapped address, and names both addresses in failures and in its snapshot', async () => {
    const { clock, transport, say } = await setUp({ 'a:1': 'local:1', 'b:1': 'local:2' });
    expect(await say('a:1')).toBe('hi');
    expect(await say('local:1')).toBe('hi');
    expect(await say('b:1')).toBe('connection refused (b:1 is mapped to local:2)');
    const { status } = new OpenStream(transport.open('b:1'), '/e.E/Say', within(clock, 1000));
    expect((await clock.runUntil(status))?.message).toBe('connection refused (b:1 is mapped to local:2)');
    expect(transport.snapshot()).toEqual({ mappedAddresses: { 'a:1': 'local:1', 'b:1': 'local:2' } });
  });

  test('suggests mapping only for an advertised address that has never been reached', async () => {
    const { clock, server, say } = await setUp();
    expect(await say('a:1')).toMatch(/advertises a:1; .* addressMap/);
    expect(await say('seed:1')).toBe('connection refused');
    expect(await say('local:1')).toBe('hi');
    await clock.runUntil(server.close());
    expect(await say('local:1')).toBe('connection refused');
  });

  test('if the mapping function fails, the calls of that channel fail, and the next channel calls it again', async () => {
    const results: (() => unknown)[] = [
      () => {
        throw new Error('no forward yet');
      },
      () => 'local',
      () => Promise.reject(new Error('async')),
      () => 'local:1',
    ];
    const { say } = await setUp(() => results.shift()?.() as string);
    expect(await say('a:1')).toBe('addressMap: threw for a:1: no forward yet');
    expect(await say('a:1')).toMatch(/^addressMap: must return host:port or undefined for a:1/);
    expect(await say('a:1')).toMatch(/^addressMap: must return host:port or undefined for a:1/);
    expect(await say('a:1')).toBe('hi');
  });

  test('an open channel follows the function to a new address after a failure to connect', async () => {
    let target = 'local:2';
    const { clock, transport } = await setUp(() => target);
    const channel = transport.open('a:1');
    const say = () => clock.runUntil(callUnary(channel, '/e.E/Say', bytes('hi'), within(clock, 1000)));
    expect((await say())?.failure?.message).toContain('mapped to local:2');
    target = 'local:1';
    expect(text((await say())?.response)).toBe('hi');
    channel.close();
  });

  test.each(['http2', 'grpc-js'] as const)('%s verifies the advertised name under TLS', async (implementation) => {
    const { ca, server: tls } = await makeCertificates();
    const server = await createGrpcListener().listen(echo, { address: '127.0.0.1:0', tls });
    onTestFinished(() => server.close());
    const transport = mapped(createGrpcTransport({ implementation }), () => server.address);
    const say = async (address: string, options: ChannelOptions): Promise<string> => {
      const channel = transport.open(address, options);
      const { failure, response } = await callUnary(channel, '/e.E/Say', bytes('hi'), within(systemClock, 20_000));
      channel.close();
      return failure?.message ?? text(response);
    };
    // The certificate names localhost and 127.0.0.1.
    expect(await say('localhost:1', { tls: { ca } })).toBe('hi');
    expect(await say('127.0.0.2:1', { tls: { ca } })).toMatch(/127\.0\.0\.2 is not in the cert's list/);
    expect(await say('other.localhost:1', { tls: { ca } })).toMatch(/other\.localhost\. is not in the cert's altnames/);
    expect(await say('other.localhost:1', { tls: { ca, serverName: 'localhost' } })).toBe('hi');
  });
});
