import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { SimulatedClock, systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { Connection } from '../src/core.js';
import { FrameType } from '../src/frames/frame.js';
import { SocketLink } from '../src/sockets/socket-link.js';
import { frame, framesOf } from './frames.js';

test('output that follows an awaited response is sent together with the frames that the response triggered', async () => {
  const written: Buffer[] = [];
  const socket = new Duplex({
    read() {},
    write(bytes: Buffer, _encoding, done) {
      written.push(Buffer.from(bytes));
      done();
    },
  });
  const link = new SocketLink(socket as Socket, new SimulatedClock());
  const limits = { windowBytes: 65_535, keptBytes: 1000, maxConcurrentStreams: 1, maxHeaderListBytes: 1000 };
  const connection = new Connection(
    { isServer: false, now: 0, ...limits },
    {
      onOutput: () => link.wake(),
      onSettings() {},
      onGoaway() {},
      onError() {},
      onStreamOver() {},
      accept() {
        throw new Error('only servers accept streams');
      },
    },
  );
  let answer = (): void => {};
  link.start(
    connection,
    () => answer(),
    () => {},
  );
  socket.push(frame(FrameType.SETTINGS, 0, 0));
  // The preface, our SETTINGS, and the ack of the peer's.
  await expect.poll(() => Buffer.concat(written).subarray(-9)).toEqual(frame(FrameType.SETTINGS, 1, 0));
  written.length = 0;

  const answered = new Promise<void>((resolve) => {
    answer = resolve;
  });
  const caller = async (): Promise<void> => {
    await answered;
    connection.ping(() => {});
  };
  void caller();
  // Push from the event loop, as a socket does, where ticks run before promises.
  systemClock.setTimer(0, () => socket.push(frame(FrameType.PING, 0, 0, Buffer.alloc(8, 7))));
  // The ack of the peer's ping, and our own ping.
  const flags = (bytes: Buffer): number[] => framesOf(bytes).map((sent) => sent.flags);
  await expect.poll(() => flags(Buffer.concat(written))).toEqual([1, 0]);
  expect(written).toHaveLength(1);
  socket.destroy();
});
