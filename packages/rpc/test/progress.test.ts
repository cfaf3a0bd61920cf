import type { TikvError } from '@tikv-client/errors';
import { commands, decodeBatchRequest, encodeBatchResponse, kvrpcpb } from '@tikv-client/kvproto';
import type { BatchId } from '@tikv-client/kvproto';
import { SimulatedClock } from '@tikv-client/runtime';
import { StatusCode } from '@tikv-client/transport';
import type { StreamHandlers, Transport, UnaryDone } from '@tikv-client/transport';
import { describe, expect, test } from 'vitest';
import { createStoreRpc } from '../src/index.js';
import type { AnswerSize } from '../src/index.js';

const silenceMs = 1000;
const deadline = 60_000;
const perSecond = 1024 * 1024;

/** A link on which the test controls the flow of bytes, and the arrival of whole messages. */
class SlowLink implements Transport {
  readonly #clock: SimulatedClock;
  readonly ids: BatchId[] = [];
  handlers: StreamHandlers | undefined;
  unary: UnaryDone | undefined;
  /** Whether frames wait to be sent. */
  full = false;
  moves: 'in' | 'out' | 'nothing' = 'nothing';
  stopsAt = Infinity;

  constructor(clock: SimulatedClock) {
    this.#clock = clock;
  }

  open(address: string): ReturnType<Transport['open']> {
    const moved = (way: 'in' | 'out'): number =>
      this.moves === way ? (Math.min(this.#clock.monotonic(), this.stopsAt) * perSecond) / 1000 : 0;
    return {
      address,
      state: 'ready',
      get bytesReceived() {
        return moved('in');
      },
      get bytesSent() {
        return moved('out');
      },
      unary: (_path, _request, _options, done) => {
        this.unary = done;
        return () => {
          this.unary = undefined;
          done({ code: StatusCode.CANCELLED, message: 'cancelled' }, undefined);
        };
      },
      stream: (_path, _options, handlers) => {
        this.handlers = handlers;
        const send = (frame: Uint8Array): boolean => {
          decodeBatchRequest(frame, (id) => void this.ids.push(id));
          return !this.full;
        };
        return { send, end: () => {}, cancel: () => {} };
      },
      close: () => {},
    };
  }

  answer(): void {
    const response = kvrpcpb.RawGetResponse.fromPartial({});
    const entries = this.ids.map((id) => ({ id, command: commands.RawGet, response }));
    void this.handlers?.onMessage(encodeBatchResponse(entries, {}));
  }
}

function setUp(answer: AnswerSize) {
  const clock = new SimulatedClock();
  const link = new SlowLink(clock);
  const rpc = createStoreRpc({}, { transport: link, clock });
  const ended: { at: number; error: TikvError | undefined }[] = [];
  const send = (): void =>
    rpc.send(
      'store-1:1',
      commands.RawGet,
      kvrpcpb.RawGetRequest.fromPartial({}),
      { deadline, silenceMs, answer },
      (error) => ended.push({ at: clock.monotonic(), error }),
    );
  return { clock, link, ended, send };
}

describe.each([
  ['in the shared stream', 'small'],
  ['in the stream for responses of unknown size', 'unsure'],
  ['with a large response', 'large'],
] as const)('a request %s', (_name, answer) => {
  test('fails after its inactivity timeout', async () => {
    const { clock, ended, send } = setUp(answer);
    send();
    await clock.advance(silenceMs + 20);
    expect(ended).toMatchObject([{ error: { status: StatusCode.DEADLINE_EXCEEDED } }]);
  });

  test.each(['in', 'out'] as const)(
    'stays pending while bytes are transferred (%s), and fails soon after they stop',
    async (way) => {
      const { clock, link, ended, send } = setUp(answer);
      link.moves = way;
      link.full = way === 'out';
      link.stopsAt = 20_000;
      send();
      await clock.advance(20_000);
      expect(ended).toEqual([]);
      await clock.advance(2 * silenceMs + 20);
      expect(ended).toMatchObject([{ error: { status: StatusCode.DEADLINE_EXCEEDED } }]);
    },
  );

  test('fails at its deadline despite progress', async () => {
    const { clock, link, ended, send } = setUp(answer);
    link.moves = 'in';
    send();
    await clock.advance(deadline - 20);
    expect(ended).toEqual([]);
    await clock.advance(40);
    // A real transport enforces the deadline of a unary call, but this one does not.
    expect(ended).toHaveLength(answer === 'large' ? 0 : 1);
  });
});

test('small responses to other requests do not count as progress of a stalled one', async () => {
  const { clock, link, ended, send } = setUp('small');
  link.moves = 'in';
  send();
  for (let at = 0; at < silenceMs; at += 10) {
    await clock.advance(10);
    link.ids.length = 0;
    link.answer();
  }
  await clock.advance(20);
  expect(ended).toMatchObject([{ error: { status: StatusCode.DEADLINE_EXCEEDED } }]);
});
