import { BodyMissingError, ClosedError, ConfigError, StoreLimitError } from '@tikv-client/errors';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { SimulatedClock } from '@tikv-client/runtime';
import { MemoryNetwork, StatusCode, StatusError } from '@tikv-client/transport';
import type { ServerCall } from '@tikv-client/transport';
import { describe, expect, test } from 'vitest';
import { createStoreRpc, RpcError } from '../src/index.js';
import type { StoreRpcOptions } from '../src/index.js';
import { breakStream, reply, replyWithoutBody } from './fake-store.js';
import { createWorld } from './harness.js';
import type { Outcome, World } from './harness.js';

const keys = (n: number, prefix = 'k'): string[] => Array.from({ length: n }, (_, i) => `${prefix}${i}`);
const values = (outcomes: readonly Outcome[]): (string | undefined)[] => outcomes.map((outcome) => outcome.value);
const connection = (world: World) => world.rpc.debugSnapshot().stores[0]?.connections[0];

describe('packing', () => {
  test.each([
    [1, [1]],
    [64, [64]],
    [128, [128]],
    [129, [128, 1]],
    [512, [128, 128, 128, 128]],
  ])('%i concurrent requests are sent in frames of %j', async (n, frames) => {
    const world = await createWorld();
    const outcomes = keys(n).map((key) => world.get(key));
    await world.clock.settle();
    expect(values(outcomes)).toEqual(keys(n));
    expect(world.store.frames).toEqual(frames);
    expect(connection(world)).toMatchObject({ requestsSent: n, framesSent: frames.length, streamsOpened: 1 });
    world.rpc.close();
  });

  test('1000 concurrent requests fill two connections', async () => {
    const world = await createWorld();
    const outcomes = keys(1000).map((key) => world.get(key));
    await world.clock.settle();
    expect(values(outcomes)).toEqual(keys(1000));
    expect(world.store.frames.toSorted((a, b) => b - a)).toEqual([128, 128, 128, 128, 128, 128, 128, 104]);
    expect(world.rpc.debugSnapshot().stores[0]?.connections.map((c) => c.requestsSent)).toEqual([512, 488]);
    world.rpc.close();
  });

  test('while a request is pending, those of one event-loop iteration are sent together', async () => {
    const world = await createWorld();
    world.store.echo = false;
    world.get('first');
    await world.clock.settle();
    let sent = 0;
    // Three rounds of microtasks in one iteration.
    world.get('a');
    await Promise.resolve();
    world.get('b');
    await Promise.resolve();
    world.get('c');
    sent += 3;
    await world.clock.settle();
    expect(world.store.frames).toEqual([1, sent]);
    world.rpc.close();
  });

  test('requests triggered by one response frame are sent in one frame', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const second: Outcome[] = [];
    keys(50).forEach((key) => world.get(key, { after: () => second.push(world.get(`${key}'`)) }));
    await world.clock.settle();
    world.store.answer((held) => held.slice(0, 30));
    await world.clock.settle();
    expect(world.store.frames).toEqual([50, 30]);
    world.store.answer();
    await world.clock.settle();
    expect(world.store.frames).toEqual([50, 30, 20]);
    expect(second).toHaveLength(50);
    world.rpc.close();
  });

  test('a frame is limited by bytes, and a large request is sent alone', async () => {
    const world = await createWorld({ maxBatchBytes: 10_000 });
    const sizes = [1_000, 8_000, 8_000, 50_000, 1_000, 1_000];
    let answers = 0;
    for (const size of sizes) {
      const request = kvrpcpb.RawPutRequest.fromPartial({ key: new Uint8Array(1), value: new Uint8Array(size) });
      world.rpc.send(world.store.address, commands.RawPut, request, { deadline: 1_000 }, (error) => {
        expect(error).toBeUndefined();
        answers++;
      });
    }
    await world.clock.settle();
    expect(world.store.frames).toEqual([2, 1, 1, 2]);
    expect(answers).toBe(6);
    world.rpc.close();
  });

  test('connections are opened as the load grows, up to the limit', async () => {
    const world = await createWorld({ fillConnectionTo: 10, connectionsPerStore: 3 });
    world.store.echo = false;
    const outcomes = keys(50).map((key) => world.get(key));
    await world.clock.settle();
    expect(world.rpc.debugSnapshot().stores[0]?.connections.map((c) => c.inFlight)).toEqual([17, 17, 16]);
    world.store.answer();
    await world.clock.settle();
    expect(values(outcomes)).toEqual(keys(50));
    world.rpc.close();
  });
});

describe('responses', () => {
  test('come in any order', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const outcomes = keys(20).map((key) => world.get(key));
    await world.clock.settle();
    world.store.answer((held) => held.slice(5, 12).toReversed());
    world.store.answer((held) => held.toReversed());
    await world.clock.settle();
    expect(values(outcomes)).toEqual(keys(20));
    world.rpc.close();
  });

  test('and requests are counted in bytes, for batched and unary calls', async () => {
    const world = await createWorld();
    const request = commands.RawGet.request.encode(kvrpcpb.RawGetRequest.fromPartial({ key: Buffer.from('key') }));
    const response = commands.RawGet.response.encode(kvrpcpb.RawGetResponse.fromPartial({ value: Buffer.from('key') }));
    for (const batch of [true, false]) {
      const traffic = { sent: 0, received: 0 };
      world.get('other');
      world.get('key', { traffic, batch });
      await world.clock.settle();
      expect(traffic).toEqual({ sent: request.length, received: response.length });
    }
    world.rpc.close();
  });

  test('a request framed with one that cannot be encoded is counted once', async () => {
    const world = await createWorld();
    const request = kvrpcpb.RawGetRequest.fromPartial({ key: Buffer.from('key') });
    const traffic = { sent: 0, received: 0 };
    const options = { deadline: world.clock.monotonic() + 30_000 };
    const failures: unknown[] = [];
    // A frame is encoded back to front, so the valid request is already encoded when this one fails.
    world.rpc.send(world.store.address, commands.RawGet, { ...request, key: null as never }, options, (error) =>
      failures.push(error),
    );
    const outcome = world.get('key', { traffic });
    await world.clock.settle();
    expect(failures).toHaveLength(1);
    expect(failures[0]).toBeInstanceOf(Error);
    expect(values([outcome])).toEqual(['key']);
    expect(traffic.sent).toBe(commands.RawGet.request.encode(request).length);
    world.rpc.close();
  });

  test('with unknown ids, or duplicated, are dropped and counted', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const outcome = world.get('k');
    await world.clock.settle();
    const [received] = world.store.held;
    if (received === undefined) throw new Error('nothing arrived');
    reply([{ ...received, id: Number(received.id) + 1000 }]);
    reply([{ ...received, id: 2n ** 64n - 1n }]);
    reply([received]);
    reply([received]);
    await world.clock.settle();
    expect(outcome).toMatchObject({ times: 1, value: 'k' });
    expect(connection(world)?.outdatedAnswers).toBe(3);
    world.rpc.close();
  });

  test('without a body, or with that of another command, are a BodyMissingError', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const outcomes = [world.get('a'), world.get('b'), world.get('c')];
    await world.clock.settle();
    const [a, b, c] = world.store.held;
    if (a === undefined || b === undefined || c === undefined) throw new Error('nothing arrived');
    replyWithoutBody(a);
    reply([{ ...b, command: commands.RawPut as unknown as typeof b.command }]);
    reply([c]);
    await world.clock.settle();
    expect(outcomes.map(({ error }) => error instanceof BodyMissingError)).toEqual([true, true, false]);
    expect(outcomes[2]).toMatchObject({ value: 'c' });
    world.rpc.close();
  });

  test('that are malformed fail the stream, and the next request gets a fresh one', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const outcome = world.get('a');
    await world.clock.settle();
    world.store.streams[0]?.send(new Uint8Array([0xff, 0xff, 0xff]));
    await world.clock.settle();
    expect(outcome.error).toMatchObject({ code: 'RPC', status: StatusCode.INTERNAL, sent: true });
    world.store.echo = true;
    const next = world.get('b');
    await world.clock.settle();
    expect(next.value).toBe('b');
    world.rpc.close();
  });

  test('carry load and health feedback to the listener', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const recordLoad: unknown[] = [];
    const stop = world.rpc.onHealthFeedback((address, feedback) => recordLoad.push([address, feedback]));
    const health = kvrpcpb.HealthFeedback.fromPartial({ storeId: 1n, feedbackSeqNo: 4n, slowScore: 80 });
    for (const trailer of [
      { transportLayerLoad: 30n },
      { transportLayerLoad: 30n },
      { transportLayerLoad: 0n, healthFeedback: health },
    ]) {
      world.get('k');
      await world.clock.settle();
      reply(world.store.held.splice(0), trailer);
      await world.clock.settle();
    }
    expect(recordLoad).toEqual([
      ['store-1:20160', { transportLayerLoad: 30, health: undefined }],
      ['store-1:20160', { transportLayerLoad: 0, health }],
    ]);
    stop();
    world.rpc.close();
  });

  test('a callback that throws does not affect the others', async () => {
    const world = await createWorld();
    world.get('bad', {
      after: () => {
        throw new Error('broken caller');
      },
    });
    const good = world.get('good');
    await world.clock.settle();
    expect(good.value).toBe('good');
    world.rpc.close();
  });
});

describe('a store that reports overload', () => {
  const options = { maxBatchWaitMs: 5, overloadThreshold: 150, batchWaitSize: 3 };

  /** Completes one request, with this load in its response. */
  async function notify(world: World, transportLayerLoad: bigint): Promise<void> {
    world.store.echo = false;
    const outcome = world.get('first');
    await world.clock.advance(options.maxBatchWaitMs);
    reply(world.store.held.splice(0), { transportLayerLoad });
    await world.clock.settle();
    expect(outcome.value).toBe('first');
    world.store.echo = true;
  }

  test('gets requests together, after a wait that they share', async () => {
    const world = await createWorld(options);
    await notify(world, 151n);
    const first = world.get('a');
    await world.clock.advance(4);
    const second = world.get('b');
    await world.clock.settle();
    expect([first.times, second.times, connection(world)?.queued]).toEqual([0, 0, 2]);
    await world.clock.advance(1);
    expect([first.value, second.value]).toEqual(['a', 'b']);
    expect(connection(world)).toMatchObject({ framesSent: 2, requestsSent: 3, overloadWaits: 1 });
    world.rpc.close();
  });

  test('gets requests immediately when batchWaitSize of them are queued, and when it has recovered', async () => {
    const world = await createWorld(options);
    await notify(world, 151n);
    const full = [world.get('a')];
    await world.clock.advance(4);
    full.push(world.get('b'), world.get('c'));
    await world.clock.settle();
    expect(full.map(({ value }) => value)).toEqual(['a', 'b', 'c']);
    await notify(world, 150n);
    const alone = world.get('d');
    await world.clock.settle();
    expect(alone.value).toBe('d');
    world.rpc.close();
  });

  test('gets a request that follows a full batch after a new, full wait', async () => {
    const world = await createWorld(options);
    await notify(world, 151n);
    world.store.echo = false;
    world.get('a');
    await world.clock.advance(4);
    for (const key of ['b', 'c']) world.get(key);
    await world.clock.settle();
    expect(connection(world)).toMatchObject({ inFlight: 3, queued: 0 });
    world.get('d');
    await world.clock.advance(4);
    expect(connection(world)?.queued).toBe(1);
    await world.clock.advance(1);
    expect(connection(world)?.queued).toBe(0);
    world.rpc.close();
  });

  test('gets each request immediately unless maxBatchWaitMs is set', async () => {
    const world = await createWorld({ ...options, maxBatchWaitMs: 0 });
    await notify(world, 10_000n);
    const alone = world.get('a');
    await world.clock.settle();
    expect([alone.value, connection(world)?.overloadWaits]).toEqual(['a', 0]);
    world.rpc.close();
  });

  test('leaves no timer behind when the client closes', async () => {
    const world = await createWorld(options);
    await notify(world, 151n);
    const waiting = world.get('a');
    world.rpc.close();
    expect([waiting.error?.code, world.clock.pendingTimers]).toEqual(['CLOSED', 0]);
  });
});

describe('deadlines and signals', () => {
  test('a request in flight fails at its deadline, and the late response is dropped', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const outcome = world.get('k', { deadline: 250 });
    await world.clock.advance(249);
    expect(outcome.times).toBe(0);
    await world.clock.advance(20);
    expect(outcome.error).toMatchObject({ code: 'RPC', status: StatusCode.DEADLINE_EXCEEDED, sent: true });
    world.store.answer();
    await world.clock.settle();
    expect(outcome.times).toBe(1);
    expect(connection(world)).toMatchObject({ inFlight: 0, outdatedAnswers: 1 });
    world.rpc.close();
  });

  test('a request that is still queued at its deadline fails with sent: false', async () => {
    const world = await createWorld();
    const outcome = world.get('late', { deadline: 0 });
    const other = world.get('other');
    await world.clock.settle();
    expect(outcome.error).toMatchObject({ code: 'RPC', status: StatusCode.DEADLINE_EXCEEDED, sent: false });
    expect(other.value).toBe('other');
    expect(world.store.frames).toEqual([1]);
    world.rpc.close();
  });

  test('an aborted signal cancels a request immediately, queued or in flight', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const controller = new AbortController();
    const inFlight = world.get('a', { signal: controller.signal });
    await world.clock.settle();
    const queued = world.get('b', { signal: controller.signal });
    const other = world.get('c');
    controller.abort();
    expect(inFlight.error).toMatchObject({ status: StatusCode.CANCELLED, sent: true });
    expect(queued.error).toMatchObject({ status: StatusCode.CANCELLED, sent: false });
    const late = world.get('d', { signal: controller.signal });
    await world.clock.settle();
    expect(late.error).toMatchObject({ status: StatusCode.CANCELLED, sent: false });
    world.store.answer();
    await world.clock.settle();
    expect([other.value, inFlight.times, queued.times, late.times]).toEqual(['c', 1, 1, 1]);
    expect(world.store.frames).toEqual([1, 1]);
    world.rpc.close();
  });

  test('one very old request does not block later ones, and still gets its response', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const old = world.get('old', { deadline: 1e9 });
    await world.clock.settle();
    const [received] = world.store.held.splice(0);
    world.store.echo = true;
    for (let round = 0; round < 50; round++) {
      const outcomes = keys(100, `${round}-`).map((key) => world.get(key));
      await world.clock.settle();
      expect(values(outcomes)).toEqual(keys(100, `${round}-`));
    }
    if (received !== undefined) reply([received]);
    await world.clock.settle();
    expect(old.value).toBe('old');
    world.rpc.close();
  });
});

describe('failing over', () => {
  test('a broken stream fails the sent requests, and unsent ones move to a new stream', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const sent = keys(3).map((key) => world.get(key));
    await world.clock.settle();
    world.store.echo = true;
    breakStream(world.store.streams[0] as never);
    const queued = world.get('queued');
    await world.clock.settle();
    for (const { error, times } of sent) {
      expect(times).toBe(1);
      expect(error).toMatchObject({ code: 'RPC', status: StatusCode.UNAVAILABLE, sent: true, poolVersion: 1 });
    }
    expect(queued.value).toBe('queued');
    expect(connection(world)?.streamsOpened).toBe(2);
    world.rpc.close();
  });

  test('callers that resend at once get through on one fresh stream', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const again: Outcome[] = [];
    keys(200).forEach((key) => world.get(key, { after: () => again.push(world.get(key)) }));
    await world.clock.settle();
    world.store.echo = true;
    breakStream(world.store.streams[0] as never);
    await world.clock.settle();
    expect(values(again)).toEqual(keys(200));
    expect(world.store.streams).toHaveLength(2);
    world.rpc.close();
  });

  test('requests to a store that is down fail with sent: false, and the client reconnects after the store restarts', async () => {
    const world = await createWorld();
    const before = world.get('before');
    await world.clock.settle();
    await Promise.all([world.store.stop(), world.clock.advance(10)]);
    for (let i = 0; i < 5; i++) {
      const down = world.get('down');
      await world.clock.advance(1_000);
      expect(down.error).toMatchObject({ code: 'RPC', status: StatusCode.UNAVAILABLE, sent: false });
    }
    await world.store.start();
    const after = world.get('after');
    await world.clock.advance(1_000);
    expect([before.value, after.value]).toEqual(['before', 'after']);
    world.rpc.close();
  });

  test('closeAddress spares a newer pool', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const first = world.get('a');
    await world.clock.settle();
    world.rpc.closeAddress(world.store.address, 1);
    expect(first.error).toMatchObject({ code: 'RPC', status: StatusCode.UNAVAILABLE, poolVersion: 1, sent: true });
    world.store.echo = true;
    const second = world.get('b');
    world.rpc.closeAddress(world.store.address, 1);
    world.rpc.closeAddress('elsewhere:1', 99);
    await world.clock.settle();
    expect(second.value).toBe('b');
    expect(world.rpc.debugSnapshot().stores[0]?.poolVersion).toBe(2);
    world.rpc.close();
  });

  test('a request that cannot be encoded fails alone', async () => {
    const world = await createWorld();
    const good = world.get('good');
    let failure: unknown;
    const broken = { ...kvrpcpb.RawGetRequest.fromPartial({}), key: undefined } as unknown as kvrpcpb.RawGetRequest;
    world.rpc.send(world.store.address, commands.RawGet, broken, { deadline: 1_000 }, (error) => {
      failure = error;
    });
    const alsoGood = world.get('also good');
    await world.clock.settle();
    expect(failure).toMatchObject({ code: 'RPC', status: StatusCode.INVALID_ARGUMENT, sent: false });
    expect([good.value, alsoGood.value]).toEqual(['good', 'also good']);
    world.rpc.close();
  });
});

describe('limits and closing', () => {
  test('a full connection rejects requests without sending them', async () => {
    const world = await createWorld({ maxPendingPerConnection: 10, connectionsPerStore: 1 });
    world.store.echo = false;
    const outcomes = keys(12).map((key) => world.get(key));
    await world.clock.settle();
    expect(outcomes.map(({ error }) => error instanceof StoreLimitError)).toEqual([
      ...Array(10).fill(false),
      true,
      true,
    ]);
    world.store.answer();
    await world.clock.settle();
    expect(values(outcomes.slice(0, 10))).toEqual(keys(10));
    world.rpc.close();
  });

  test('close fails all requests with ClosedError and leaves no timer', async () => {
    const world = await createWorld();
    world.store.echo = false;
    const inFlight = world.get('a');
    await world.clock.settle();
    const unary = world.get('u', { batch: false });
    const queued = world.get('b');
    const probe = world.rpc.liveness(world.store.address);
    world.rpc.close();
    world.rpc.close();
    const late = world.get('c');
    await world.clock.settle();
    for (const outcome of [inFlight, queued, late, unary]) {
      expect(outcome.times).toBe(1);
      expect(outcome.error).toBeInstanceOf(ClosedError);
    }
    expect(await probe).toBe('unknown');
    expect(world.rpc.debugSnapshot()).toEqual({ closed: true, stores: [] });
    await world.store.stop();
    await world.clock.advance(100);
    expect(world.clock.pendingTimers).toBe(0);
  });

  test('an idle pool is closed, a used one is not', async () => {
    const world = await createWorld();
    world.get('a');
    await world.clock.advance(100_000);
    world.get('b');
    await world.clock.advance(150_000);
    expect(world.rpc.debugSnapshot().stores).toHaveLength(1);
    await world.clock.advance(100_000);
    expect(world.rpc.debugSnapshot().stores).toHaveLength(0);
    const again = world.get('c');
    await world.clock.settle();
    expect(again.value).toBe('c');
    world.rpc.close();
  });

  test.each([
    [{ maxBatchSize: 0 }, 'rpc.maxBatchSize'],
    [{ connectionsPerStore: 1.5 }, 'rpc.connectionsPerStore'],
    [{ nonsense: 1 }, 'rpc.nonsense'],
  ])('rejects the options %j', async (options, field) => {
    await expect(createWorld(options as StoreRpcOptions)).rejects.toMatchObject({ code: 'CONFIG', field });
  });
});

describe('unary', () => {
  test('a command that cannot be batched is sent as a unary call', async () => {
    const world = await createWorld();
    let ttl: bigint | undefined;
    const request = kvrpcpb.RawGetKeyTTLRequest.fromPartial({ key: new Uint8Array(1) });
    world.rpc.send(world.store.address, commands.RawGetKeyTTL, request, { deadline: 1_000 }, (_, response) => {
      ttl = response?.ttl;
    });
    await world.clock.settle();
    expect([ttl, world.store.unaryCalls, world.store.frames]).toEqual([5n, 1, []]);
    world.rpc.close();
  });

  test('batch: false, per call and per client', async () => {
    for (const [options, call] of [
      [{}, { batch: false }],
      [{ batch: false }, {}],
    ] as const) {
      const world = await createWorld(options);
      const outcome = world.get('k', call);
      await world.clock.settle();
      expect([outcome.value, world.store.unaryCalls, world.store.frames]).toEqual(['k', 1, []]);
      world.rpc.close();
    }
  });

  test('failures carry the status, and whether the request was sent', async () => {
    const world = await createWorld();
    world.store.unaryFailure = new StatusError(StatusCode.RESOURCE_EXHAUSTED, 'busy');
    const refused = world.get('k', { batch: false });
    await world.clock.settle();
    expect(refused.error).toBeInstanceOf(RpcError);
    expect(refused.error).toMatchObject({ status: StatusCode.RESOURCE_EXHAUSTED, sent: true });
    await world.store.stop();
    await world.clock.settle();
    const down = world.get('k', { batch: false });
    await world.clock.advance(1_000);
    expect(down.error).toMatchObject({ status: StatusCode.UNAVAILABLE, sent: false });
    world.rpc.close();
  });
});

describe('a transport that fails to open a channel', () => {
  test('fails batched and unary requests with its error, and makes a probe report unreachable', async () => {
    const clock = new SimulatedClock();
    const refusal = new ConfigError('tls.ca', 'cannot be read');
    const transport = {
      open: () => {
        throw refusal;
      },
    };
    const rpc = createStoreRpc({}, { transport, clock });
    const errors: unknown[] = [];
    for (const batch of [true, false]) {
      const request = kvrpcpb.RawGetRequest.fromPartial({});
      rpc.send('store-1:20160', commands.RawGet, request, { deadline: 1_000, batch }, (error) => errors.push(error));
    }
    await clock.settle();
    expect(errors).toEqual([refusal, refusal]);
    expect(await rpc.liveness('store-1:20160')).toBe('unreachable');
    rpc.close();
  });
});

describe('liveness', () => {
  test.each([
    [1, 'reachable'],
    [2, 'unreachable'],
    [0, 'unknown'],
    [3, 'unknown'],
    [undefined, 'unreachable'],
  ] as const)('health status %s means %s', async (health, expected) => {
    const world = await createWorld();
    await world.store.stop();
    world.store.health = health;
    await world.store.start();
    const probe = world.rpc.liveness(world.store.address);
    await world.clock.advance(10);
    expect(await probe).toBe(expected);
    world.rpc.close();
  });

  test('concurrent probes of one address are merged', async () => {
    const world = await createWorld();
    const probes = Promise.all(Array.from({ length: 20 }, () => world.rpc.liveness(world.store.address)));
    await world.clock.advance(10);
    expect(new Set(await probes)).toEqual(new Set(['reachable']));
    expect(world.store.healthChecks).toBe(1);
    world.rpc.close();
  });

  test('a black-holed store is unreachable after the timeout, and unknown to a caller with an earlier deadline', async () => {
    const world = await createWorld();
    world.blackHoles.add(world.store.address);
    const impatient = world.rpc.liveness(world.store.address, world.clock.monotonic() + 300);
    const probe = world.rpc.liveness(world.store.address);
    await world.clock.runUntil(impatient);
    expect([await impatient, world.clock.monotonic()]).toEqual(['unknown', 300]);
    await world.clock.runUntil(probe);
    expect([await probe, world.clock.monotonic()]).toEqual(['unreachable', 1_000]);
    world.rpc.close();
  });

  test('a timeout of 0 makes every store unreachable', async () => {
    const world = await createWorld({ livenessTimeoutMs: 0 });
    expect(await world.rpc.liveness(world.store.address)).toBe('unreachable');
    world.rpc.close();
  });
});

describe('client-go: internal/client/client_test.go > TestForwardMetadataByUnaryCall, TestForwardMetadataByBatchCommands', () => {
  test.each([true, false])(
    'requests to be forwarded name their target, and use separate connections (batched: %s)',
    async (batch) => {
      const clock = new SimulatedClock();
      const network = new MemoryNetwork({ clock });
      const seen: unknown[] = [];
      const note = ({ metadata }: ServerCall): void => void seen.push(metadata);
      const server = await network.listen(
        {
          unary: {
            [commands.RawGet.path]: (_, call) => {
              note(call);
              return new Uint8Array(0);
            },
          },
          stream: {
            '/tikvpb.Tikv/BatchCommands': (_, call) => {
              note(call);
              return { onMessage: () => undefined };
            },
          },
        },
        { address: 'store-1:20160' },
      );
      const rpc = createStoreRpc({ batch }, { transport: network, clock });
      for (const forwardTo of [undefined, 'store-2:20160', 'store-2:20160']) {
        const request = commands.RawGet.request.fromPartial({});
        rpc.send('store-1:20160', commands.RawGet, request, { deadline: 1000, forwardTo }, () => undefined);
        await clock.advance(5);
      }
      const forwarded = [['tikv-forwarded-host', 'store-2:20160']];
      expect(seen).toEqual(batch ? [[], forwarded] : [[], forwarded, forwarded]);
      expect(rpc.debugSnapshot().stores).toHaveLength(2);
      rpc.closeAddress('store-1:20160', Infinity);
      expect(rpc.debugSnapshot().stores).toHaveLength(0);
      rpc.close();
      await server.close();
    },
  );
});
