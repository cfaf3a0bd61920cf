import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { collectStrayErrors, WatchedClock } from './aftermath.js';
import { etcdRaftScene, etcdTikvScene, tikvScene } from './scenes.js';
import type { Scene, Surroundings } from './scenes.js';

type Build = (surroundings: Surroundings) => Promise<Scene>;

async function open(build: Build) {
  const clock = new SimulatedClock();
  const clocks = new Map<string, WatchedClock>();
  const clockOf = (part: string): WatchedClock => {
    const watched = clocks.get(part) ?? new WatchedClock(clock);
    clocks.set(part, watched);
    return watched;
  };
  const network = new MemoryNetwork({ clock, link: () => ({ delayMs: 1 }) });
  const scene = (await clock.runUntil(build({ network, random: new SeededRandom(1), clockOf }))) as Scene;
  /** Closes a part, and returns the timers that it has left. */
  const close = async (part: string): Promise<string[]> => {
    await clock.runUntil(Promise.resolve(scene.parts[part]?.()));
    await clock.settle();
    return clockOf(part).pending;
  };
  const closeAll = async (): Promise<string[]> => {
    const left: string[] = [];
    for (const part of Object.keys(scene.parts)) left.push(...(await close(part)));
    return left;
  };
  return { clock, scene, close, closeAll };
}

/** Returns the number of events that the scene's work takes if nothing is closed. */
async function eventsOf(build: Build): Promise<number> {
  const { clock, scene, closeAll } = await open(build);
  const start = clock.eventCount;
  await clock.runUntil(Promise.all(scene.work()));
  const events = clock.eventCount - start;
  await closeAll();
  return events;
}

/** Closes one part after `events` events of the work, and then the other parts. Returns the timers that are left. */
async function closeAfter(build: Build, part: string, events: number): Promise<string[]> {
  const { clock, scene, close, closeAll } = await open(build);
  const end = clock.eventCount + events;
  const work = Promise.allSettled(scene.work());
  await clock.runUntil(() => clock.eventCount >= end);
  const left = await close(part);
  // The other parts are then closed at some point of their retries.
  await clock.advance(new SeededRandom(events).next() ** 2 * 6_000);
  left.push(...(await closeAll()));
  // Every call must have settled, and the callbacks of unref'd timers must not throw either.
  await clock.runUntil(work, { limitMs: 0 });
  await clock.advance(600_000);
  if (clock.pendingTimers > 0) left.push(`${clock.pendingTimers} timers are still set 10 minutes later`);
  return left;
}

/** Defines a test for each client and server, which closes it at about `points` evenly spaced events of its work. */
export function sweepClosing(points: number, timeoutMs?: number): void {
  test.each<[string, Build, string]>([
    ['the TiKV client', tikvScene, 'client'],
    ['the embedded TiKV cluster', tikvScene, 'cluster'],
    ['the etcd client', etcdRaftScene, 'client'],
    ['an etcd-raft cluster', etcdRaftScene, 'cluster'],
    ['the members of an etcd-raft cluster', etcdRaftScene, 'members'],
    ['the sequencer of etcd-tikv', etcdTikvScene, 'sequencer'],
    ['a follower of etcd-tikv', etcdTikvScene, 'follower'],
  ])(
    'closing %s during calls leaves no error, timer or pending call',
    async (_title, build, part) => {
      const errors = collectStrayErrors();
      const events = await eventsOf(build);
      for (let at = 0; at <= events; at += Math.max(1, Math.floor(events / points))) {
        const left = await closeAfter(build, part, at);
        expect({ at, errors, left }).toEqual({ at, errors: [], left: [] });
      }
    },
    timeoutMs,
  );
}
