import { SimulatedClock } from '@tikv-client/runtime';
import { describe, expect, it } from 'vitest';
import { Barrier } from './barrier.js';
import { Broadcast } from './broadcast.js';
import { Coordinator } from './coordinator.js';

describe('a barrier', () => {
  it('blocks every party until the last one arrives, and is reusable', async () => {
    const barrier = new Barrier(3);
    const passed: number[] = [];
    const walk = async (party: number): Promise<void> => {
      await barrier.arrive();
      passed.push(party);
    };
    for (const round of [0, 1]) {
      const early = [walk(1), walk(2)];
      await Promise.resolve();
      expect(passed).toHaveLength(round * 3);
      await Promise.all([...early, walk(3)]);
    }
    expect(passed).toHaveLength(6);
  });

  it('reports the number of arrivals on timeout, not counting a party that aborted', async () => {
    const clock = new SimulatedClock();
    const barrier = new Barrier(3, { clock, timeoutMs: 100 });
    const controller = new AbortController();
    const gone = barrier.arrive(controller.signal);
    controller.abort(new Error('gone'));
    await expect(gone).rejects.toThrow('gone');
    await expect(clock.runUntil(barrier.arrive())).rejects.toThrow('1 of 3 arrived within 100 ms');
  });
});

describe('a broadcast', () => {
  it('retains events for late readers, and times out a wait', async () => {
    const clock = new SimulatedClock();
    const broadcast = new Broadcast<string>({ clock, maxKept: 2 });
    for (const word of ['one', 'two', 'three']) broadcast.publish(word);
    expect(broadcast.events).toEqual(['two', 'three']);
    expect(await broadcast.waitFor((word) => word === 'two')).toBe('two');
    const next = broadcast.waitFor((word) => word === 'four');
    broadcast.publish('four');
    expect(await next).toBe('four');
    await expect(clock.runUntil(broadcast.waitFor(() => false, { timeoutMs: 50 }))).rejects.toThrow('within 50 ms');
  });
});

describe('a coordinator', () => {
  it('waits until all members are ready, and names those that are not', async () => {
    const clock = new SimulatedClock();
    const coordinator = new Coordinator(['A', 'B'], { clock, timeoutMs: 200 });
    coordinator.report('A', 'ready');
    await expect(clock.runUntil(coordinator.allReady())).rejects.toThrow('not ready within 200 ms: B');
    const ready = coordinator.allReady();
    coordinator.report('B', 'ready');
    await ready;
    coordinator.report('B', 'failed', new Error('lost'));
    await expect(coordinator.allReady()).rejects.toThrow('failed before all were ready: B');
    expect(coordinator.signal.aborted).toBe(false);
  });

  it('stops the others with onFailure: stop, and does not wait at a barrier for a finished member', async () => {
    const stopping = new Coordinator(['A', 'B'], { onFailure: 'stop' });
    const reason = new Error('lost');
    stopping.report('A', 'failed', reason);
    expect(stopping.signal.reason).toBe(reason);

    const going = new Coordinator(['A', 'B', 'C']);
    const there = [going.barrier('written'), going.barrier('written')];
    going.report('C', 'failed', reason);
    await Promise.all(there);
    going.report('B', 'completed');
    await going.barrier('read');
  });
});
