import { SimulatedClock, silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { StatusCode } from '../protocol/status.js';
import type { Status } from '../protocol/status.js';
import type { StreamHandlers } from './channel.js';
import { ReconnectingChannel } from './reconnecting-channel.js';
import type { DialEvents, Dialed, Driver, OnOver, Runnable } from './reconnecting-channel.js';

/** A connection that is ready immediately, and whose calls run until they are ended. */
class Standing implements Dialed {
  readonly startedAt = 0;
  ready = true;
  calls = 0;
  get busy(): boolean {
    return this.calls > 0;
  }
  bytesReceived = () => 0;
  bytesSent = () => 0;
  progressAt = () => 0;
  callStarted(): void {
    this.calls += 1;
  }
  callEnded(): void {
    this.calls -= 1;
  }
  abandon(): void {
    this.ready = false;
  }
}

class OpenCall implements Runnable<Standing> {
  readonly #onOver: OnOver<Standing>;
  readonly #handlers: StreamHandlers;

  constructor(onOver: OnOver<Standing>, handlers: StreamHandlers) {
    this.#onOver = onOver;
    this.#handlers = handlers;
  }

  run(_connection: Standing): void {}
  send = () => true;
  cancel(): void {}
  end(status: Status = { code: StatusCode.OK, message: '' }): void {
    this.#onOver(this);
    this.#handlers.onEnd(status);
  }
}

test.each([
  [1_700_000_001_000, 'Date.now()'],
  [undefined, 'got undefined'],
  [new Date(0), 'must be a number'],
  [Number.NaN, 'got NaN'],
])('a deadline of %s is rejected before connecting', async (deadline, words) => {
  const clock = new SimulatedClock({ startMs: 1_700_000_000_000 });
  const driver: Driver<Standing> = {
    refusal: undefined,
    dial: () => {
      throw new Error('dialed');
    },
    unary: () => {
      throw new Error('only streams here');
    },
    stream: (_path, _options, onOver, handlers) => new OpenCall(onOver, handlers),
  };
  const channel = new ReconnectingChannel('e:1', clock, silentLogger, driver);
  const status = await new Promise<Status>((resolve) => {
    channel.stream('/e.E/Bidi', { deadline: deadline as number }, { onMessage() {}, onEnd: resolve });
  });
  expect(status).toMatchObject({ code: StatusCode.INVALID_ARGUMENT, message: expect.stringContaining(words) });
});

test('a call that fails because its channel closes reports the last connection error', async () => {
  const clock = new SimulatedClock();
  const driver: Driver<Standing> = {
    refusal: undefined,
    dial: (events) => {
      const connection = new Standing();
      clock.setTimer(10, () => events.onFailed(connection, 'certificate has expired'));
      return connection;
    },
    unary: () => {
      throw new Error('only streams here');
    },
    stream: (_path, _options, onOver, handlers) => new OpenCall(onOver, handlers),
  };
  const channel = new ReconnectingChannel('e:1', clock, silentLogger, driver);
  const heard: string[] = [];
  const open = () =>
    channel.stream(
      '/e.E/Bidi',
      { deadline: Infinity },
      { onMessage() {}, onEnd: ({ message }) => heard.push(message) },
    );
  open();
  await clock.advance(5);
  // This call's own connection attempt has not started yet.
  open();
  await clock.advance(10);
  channel.close();
  expect(heard).toEqual(['certificate has expired', 'the channel was closed; last attempt: certificate has expired']);
});

test('a connection is closed after the idle timeout, and the next call reconnects', async () => {
  const clock = new SimulatedClock();
  const dialed: Standing[] = [];
  const driver: Driver<Standing> = {
    refusal: undefined,
    idleTimeoutMs: 1000,
    dial: (events: DialEvents<Standing>) => {
      const connection = new Standing();
      dialed.push(connection);
      clock.setTimer(1, () => events.onReady(connection));
      return connection;
    },
    unary: () => {
      throw new Error('only streams here');
    },
    stream: (_path, _options, onOver, handlers) => new OpenCall(onOver, handlers),
  };
  const channel = new ReconnectingChannel('e:1', clock, silentLogger, driver);
  const open = () => channel.stream('/e.E/Bidi', { deadline: Infinity }, { onMessage() {}, onEnd() {} });

  const first = open();
  await clock.advance(5000);
  expect([dialed.length, channel.state]).toEqual([1, 'ready']);
  first.end();
  await clock.advance(600);
  open().end();
  await clock.advance(999);
  expect([dialed.length, channel.state]).toEqual([1, 'ready']);
  await clock.advance(1);
  expect([dialed[0]?.ready, channel.state]).toEqual([false, 'idle']);
  open();
  await clock.advance(1);
  expect([dialed.length, channel.state]).toEqual([2, 'ready']);
  channel.close();
  expect(clock.pendingTimers).toBe(0);
});

test.each([
  ['responds', 50, 1],
  ['stays silent', Infinity, 2],
])('calls wait while a connection is probed: the peer %s', async (_what, answerMs, connections) => {
  const clock = new SimulatedClock();
  const dialed: Standing[] = [];
  const ranOn: Standing[] = [];
  let events: DialEvents<Standing> | undefined;
  const driver: Driver<Standing> = {
    refusal: undefined,
    dial: (description) => {
      events = description;
      const connection = new Standing();
      dialed.push(connection);
      clock.setTimer(1, () => description.onReady(connection));
      return connection;
    },
    unary: () => {
      throw new Error('only streams here');
    },
    stream: (_path, _options, onOver, handlers) => {
      const call = new OpenCall(onOver, handlers);
      call.run = (connection) => void ranOn.push(connection);
      return call;
    },
  };
  const channel = new ReconnectingChannel('e:1', clock, silentLogger, driver);
  const open = () => channel.stream('/e.E/Bidi', { deadline: Infinity }, { onMessage() {}, onEnd() {} });
  const first = open();
  await clock.advance(1000);
  const [doubted] = dialed as [Standing];
  doubted.progressAt = () => 1000;
  events?.onDoubted(doubted);
  if (answerMs !== Infinity) clock.setTimer(answerMs, () => events?.onReady(doubted));
  open();
  await clock.advance(199);
  expect(dialed).toHaveLength(1);
  await clock.advance(10);
  expect(dialed).toHaveLength(connections);
  expect(ranOn).toEqual([doubted, dialed.at(-1)]);
  // Calls in flight stay on the connection, which closes after the last one.
  expect(doubted.ready).toBe(true);
  first.end();
  expect(doubted.ready).toBe(connections === 1);
  channel.close();
  expect(clock.pendingTimers).toBe(0);
});
