import { SimulatedClock } from '@tikv-client/runtime';
import { method } from '@tikv-client/wire';
import { describe, expect, test } from 'vitest';
import { HealthCheckRequest, HealthCheckResponse } from '../src/gen/health.js';
import {
  Endpoints,
  MemoryNetwork,
  StatusCode,
  StatusError,
  callMethod,
  methodHandler,
  parseEndpoint,
} from '../src/index.js';

const addresses = ['a:1', 'b:1', 'c:1'];

function setUp(configured: readonly string[] = addresses) {
  const clock = new SimulatedClock();
  const network = new MemoryNetwork({ clock });
  return { clock, network, endpoints: new Endpoints({ transport: network, clock, configured }) };
}

describe('endpoints', () => {
  test('a round hedges to the next member when one is silent, and ends with the first final response', async () => {
    const { clock, endpoints } = setUp();
    const asked: [string, number][] = [];
    const ask = async (address: string) => {
      asked.push([address, clock.monotonic()]);
      if (address === 'a:1') await clock.sleep(1000);
      return address === 'b:1' ? undefined : address;
    };
    expect(await clock.runUntil(endpoints.firstAnswer(ask, (answer) => answer === 'c:1'))).toBe('c:1');
    expect(asked).toEqual([
      ['a:1', 0],
      ['b:1', 200],
      ['c:1', 200],
    ]);
    await clock.advance(2000);
    expect(asked).toHaveLength(3);
  });

  test('without a final response the first one is used, and without any the result is undefined', async () => {
    const { clock, endpoints } = setUp();
    const later = (address: string) => clock.sleep(address === 'a:1' ? 500 : 10).then(() => address);
    expect(await clock.runUntil(endpoints.firstAnswer(later, () => false))).toBe('b:1');
    expect(
      await clock.runUntil(
        endpoints.firstAnswer(
          async () => undefined,
          () => true,
        ),
      ),
    ).toBeUndefined();
  });

  test('members that failed come last until they respond again', () => {
    const { endpoints } = setUp();
    endpoints.noteFailure('a:1');
    expect(endpoints.inOrder()).toEqual(['b:1', 'c:1', 'a:1']);
    endpoints.learnLeader(['c:1']);
    expect(endpoints.inOrder()).toEqual(['c:1', 'b:1', 'a:1']);
    endpoints.noteSuccess('a:1');
    expect(endpoints.inOrder()).toEqual(['c:1', 'a:1', 'b:1']);
  });

  test("a leader's configured address is preferred, and its next address is used when that fails", () => {
    const { endpoints } = setUp(['proxy:1', 'a:1']);
    endpoints.learnLeader(['inner:1', 'proxy:1']);
    expect(endpoints.leader).toBe('proxy:1');
    endpoints.noteFailure('proxy:1');
    expect(endpoints.leader).toBe('inner:1');
    endpoints.learnLeader(['proxy:1', 'inner:1']);
    expect(endpoints.leader).toBe('inner:1');
    endpoints.learnLeader([]);
    expect(endpoints.leader).toBeUndefined();
  });

  test('a channel is replaced after two failures, and its late failures do not count against the new one', () => {
    const { endpoints } = setUp(['a:1']);
    const first = endpoints.channel('a:1');
    for (const _ of [1, 2]) endpoints.noteFailure('a:1', first);
    expect(first.state).toBe('closed');
    const second = endpoints.channel('a:1');
    for (const _ of [1, 2, 3]) endpoints.noteFailure('a:1', first);
    expect(endpoints.channel('a:1')).toBe(second);
    for (const _ of [1, 2]) endpoints.noteFailure('a:1', second);
    expect(endpoints.channel('a:1')).not.toBe(second);
  });

  test('members are added and removed, and configured addresses stay', () => {
    const { endpoints } = setUp(['a:1']);
    endpoints.learnMembers(['b:1', 'c:1']);
    const gone = endpoints.channel('c:1');
    endpoints.learnMembers(['b:1']);
    expect(endpoints.addresses).toEqual(['a:1', 'b:1']);
    expect(gone.state).toBe('closed');
    const kept = endpoints.channel('b:1');
    expect(endpoints.channel('b:1')).toBe(kept);
    endpoints.close();
    expect(kept.state).toBe('closed');
  });

  test('an address that is only passed to channel() is not used for other calls until it is a member', () => {
    const { endpoints } = setUp(['a:1']);
    const guest = endpoints.channel('elsewhere:1');
    expect(endpoints.channel('elsewhere:1')).toBe(guest);
    expect([endpoints.addresses, endpoints.inOrder()]).toEqual([['a:1'], ['a:1']]);
    endpoints.learnMembers(['elsewhere:1']);
    expect(endpoints.inOrder()).toEqual(['a:1', 'elsewhere:1']);
    expect(endpoints.channel('elsewhere:1')).toBe(guest);
    endpoints.close();
    expect(guest.state).toBe('closed');
  });

  test('a call that was never sent reports the previous failure', () => {
    const { endpoints } = setUp();
    const late = { code: StatusCode.DEADLINE_EXCEEDED, message: 'too late', unsent: true } as const;
    expect(endpoints.reasonOf('a:1', late)).toBe('DEADLINE_EXCEEDED: too late');
    expect(endpoints.reasonOf('a:1', { code: StatusCode.UNAVAILABLE, message: 'refused' })).toBe(
      'UNAVAILABLE: refused',
    );
    expect(endpoints.reasonOf('a:1', late)).toBe('UNAVAILABLE: refused');
    endpoints.noteSuccess('a:1');
    expect(endpoints.reasonOf('a:1', late)).toBe('DEADLINE_EXCEEDED: too late');
  });
});

describe('typed calls', () => {
  const check = method('unary', '/a.B/Check', HealthCheckRequest, HealthCheckResponse);
  const serve = (run: (service: string) => number | Promise<number>) => ({
    unary: { [check.path]: methodHandler(check, async ({ service }) => ({ status: (await run(service)) as 1 })) },
  });

  test('messages are encoded and decoded, and a failure is a StatusError', async () => {
    const { clock, network } = setUp();
    await network.listen(
      serve((service) => {
        if (service === 'x') throw new StatusError(StatusCode.NOT_FOUND, 'no x');
        return 1;
      }),
      { address: 'a:1' },
    );
    const channel = network.open('a:1');
    const call = (service: string) =>
      clock.runUntil(callMethod(channel, check, { service }, { deadline: clock.monotonic() + 1000 }));
    expect(await call('y')).toEqual({ status: 1 });
    await expect(call('x')).rejects.toMatchObject({ name: 'StatusError', status: { code: StatusCode.NOT_FOUND } });
  });

  test('a malformed request is INTERNAL, and an unsent call is marked as such', async () => {
    const { clock, network } = setUp();
    await network.listen(
      serve(() => 1),
      { address: 'a:1' },
    );
    const ended = new Promise((resolve) => {
      network.open('a:1').unary(check.path, Uint8Array.of(0xff), { deadline: 1000 }, resolve);
    });
    expect(await clock.runUntil(ended)).toMatchObject({ code: StatusCode.INTERNAL });
    const unsent = callMethod(network.open('nobody:1'), check, { service: '' }, { deadline: clock.monotonic() + 1000 });
    await expect(clock.runUntil(unsent)).rejects.toMatchObject({ status: { unsent: true } });
  });

  test('an aborted call rejects with the reason', async () => {
    const { clock, network } = setUp();
    await network.listen(
      serve(() => new Promise<number>(() => {})),
      { address: 'a:1' },
    );
    const controller = new AbortController();
    const options = { deadline: Infinity, signal: controller.signal };
    const call = callMethod(network.open('a:1'), check, { service: '' }, options);
    clock.setTimer(50, () => controller.abort('enough'));
    await expect(clock.runUntil(call)).rejects.toBe('enough');
  });
});

test.each([
  ['http://a:1/', 'a:1'],
  ['https://[::1]:2379', '[::1]:2379'],
  ['unix:///run/etcd.sock', 'unix:/run/etcd.sock'],
  ['unixs://etcd.sock:1', 'unix:etcd.sock:1'],
])('the endpoint %s has the address %s', (endpoint, address) => {
  expect(parseEndpoint(endpoint, 'endpoint')).toBe(address);
});
