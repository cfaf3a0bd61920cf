import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { Duplex } from 'node:stream';
import { describe, expect, test } from 'vitest';
import { DelayedPipe } from './delayed-pipe.js';
import type { Pace } from './delayed-pipe.js';

const chunk = 1000;
const chunks = 200;
const maxHeldBytes = 20_000;
const random = new SeededRandom(1);

/** Creates a sender of 200 kB that counts the bytes read from it. */
function sender(): { readonly socket: Duplex; readonly taken: () => number } {
  let said = 0;
  const socket = new Duplex({
    readableHighWaterMark: chunk,
    read() {
      this.push(said < chunks ? Buffer.alloc(chunk, said) : null);
      said += 1;
    },
    write: (_bytes, _encoding, done) => done(),
  });
  return { socket, taken: () => Math.min(said, chunks) * chunk - socket.readableLength };
}

/** Creates a receiver that accepts no more chunks until `takeAll` is called. */
function receiver(): { readonly socket: Duplex; readonly received: () => number; readonly takeAll: () => void } {
  let received = 0;
  let open = false;
  let waiting: (() => void) | undefined;
  const socket = new Duplex({
    writableHighWaterMark: chunk,
    read: () => undefined,
    write(bytes: Buffer, _encoding, done) {
      received += bytes.length;
      if (open) done();
      else waiting = done;
    },
  });
  const takeAll = (): void => {
    open = true;
    waiting?.();
  };
  return { socket, received: () => received, takeAll };
}

describe('backpressure of a proxied connection', () => {
  test('a stalled direction buffers no more than its limit, and delivers everything afterwards', async () => {
    const pipe = new DelayedPipe({ clock: new SimulatedClock(), random }, maxHeldBytes);
    const [from, to] = [sender(), receiver()];
    to.takeAll();
    pipe.set({ stalled: true });
    pipe.join(from.socket, to.socket);
    await expect.poll(() => from.socket.isPaused()).toBe(true);
    expect(from.taken()).toBe(maxHeldBytes + chunk);
    pipe.set({ stalled: false });
    await expect.poll(to.received).toBe(chunk * chunks);
  });

  test('a receiver that does not read slows the sender down', async () => {
    const pipe = new DelayedPipe({ clock: new SimulatedClock(), random }, maxHeldBytes);
    const [from, to] = [sender(), receiver()];
    pipe.join(from.socket, to.socket);
    await expect.poll(() => from.socket.isPaused()).toBe(true);
    expect(from.taken()).toBe(maxHeldBytes + chunk);
    to.takeAll();
    await expect.poll(to.received).toBe(chunk * chunks);
  });

  test('a delay slows the sender down while time does not advance', async () => {
    const clock = new SimulatedClock();
    const pipe = new DelayedPipe({ clock, random }, maxHeldBytes);
    const [from, to] = [sender(), receiver()];
    to.takeAll();
    pipe.set({ latencyMs: 50, stalled: false });
    pipe.join(from.socket, to.socket);
    await expect.poll(() => from.socket.isPaused()).toBe(true);
    expect(to.received()).toBe(0);
    await clock.advance(50);
    expect(to.received()).toBeGreaterThanOrEqual(maxHeldBytes);
  });
});

describe('delivery', () => {
  /** Returns the arrival time and length of each piece of one 10-byte write. */
  async function arrivals(pace: Partial<Pace>): Promise<ReadonlyArray<readonly [atMs: number, bytes: number]>> {
    const clock = new SimulatedClock();
    const pipe = new DelayedPipe({ clock, random }, maxHeldBytes);
    const from = new Duplex({ read: () => undefined, write: (_bytes, _encoding, done) => done() });
    const seen: Array<[number, number]> = [];
    const to = new Duplex({
      read: () => undefined,
      write(bytes: Buffer, _encoding, done) {
        seen.push([clock.monotonic(), bytes.length]);
        done();
      },
    });
    pipe.set({ stalled: false, ...pace });
    pipe.join(from, to);
    from.push(Buffer.alloc(10));
    for (let step = 0; step < 100; step++) await clock.advance(1);
    return seen;
  }

  test('in pieces, one after the other', async () => {
    const pieces = await arrivals({ pieceBytes: 4 });
    expect(pieces.map(([, bytes]) => bytes)).toEqual([4, 4, 2]);
    const [first] = pieces[0]!;
    expect(pieces.map(([at]) => at - first)).toEqual([0, 1, 2]);
  });

  test('with jitter, pieces have varying delays and stay in order', async () => {
    const pieces = await arrivals({ pieceBytes: 1, latencyMs: 5, jitterMs: 40 });
    expect(pieces).toHaveLength(10);
    const times = pieces.map(([at]) => at);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times[9]! - times[0]!).toBeGreaterThan(9);
    expect(times[9]!).toBeLessThanOrEqual(60);
  });
});
