import { SimulatedClock } from '@tikv-client/runtime';
import { describe, expect, it } from 'vitest';
import { failure, ScriptedServer } from '../testing/scripted-server.js';
import { openSessions } from './open-sessions.js';
import type { SessionEvent } from './session.js';
import { SessionPool } from './session-pool.js';

/** A promise that resolves when `free` is called. */
function held(): { wait: Promise<void>; free: () => void } {
  let free = (): void => {};
  const wait = new Promise<void>((resolve) => {
    free = resolve;
  });
  return { wait, free: () => free() };
}

describe('sessions', () => {
  it('run statements in call order, independently of other sessions', async () => {
    const gate = held();
    const server = new ScriptedServer((statement) => (statement === 'slow' ? gate.wait : undefined));
    await using s = await openSessions(server, ['A', 'B'], { isolation: 'READ COMMITTED' });
    const slow = s.A.start('slow');
    const behind = s.A.start('behind');
    await s.B.query('other');
    expect([slow.ended, behind.ended]).toEqual([false, false]);
    gate.free();
    await behind.result();
    const level = 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED';
    expect(server.log).toEqual([`1: ${level}`, `2: ${level}`, '1: slow', '2: other', '1: behind']);
  });

  it("detect a lock wait from the server's lock views", async () => {
    const gate = held();
    const clock = new SimulatedClock();
    const events: SessionEvent[] = [];
    const server = new ScriptedServer((statement) => (statement === 'update' ? gate.wait : undefined));
    await using s = await openSessions(server, ['A', 'B'], { clock, observe: (event) => events.push(event) });
    const wait = { waiter: s.B.serverId, blockers: [s.A.serverId], kind: 'row' } as const;
    server.waits = [wait];
    const step = s.B.start('update');
    const behind = s.B.start('select');
    expect(await clock.runUntil(step.waitsFor())).toEqual(wait);
    expect(await clock.runUntil(behind.waitsFor())).toEqual(wait);
    gate.free();
    expect(await clock.runUntil(step.blocked())).toBe(false);
    expect(await behind.outcome()).toMatchObject({ ok: true });
    expect(events.map(({ type }) => type)).toEqual(['sent', 'waits', 'ended', 'sent', 'ended']);
  });

  it('detect a lock wait after quietMs if there are no lock views', async () => {
    const gate = held();
    const clock = new SimulatedClock();
    await using s = await openSessions(new ScriptedServer(() => gate.wait), ['A'], { clock, quietMs: 400 });
    const begin = clock.monotonic();
    const step = s.A.start('update');
    expect(await clock.runUntil(step.waitsFor())).toMatchObject({ kind: 'unknown' });
    expect(clock.monotonic() - begin).toBe(400);
    gate.free();
    expect(await clock.runUntil(step.blocked())).toBe(false);
  });

  it("fall back to a quiet period if TiDB's lock views miss a wait", async () => {
    const gate = held();
    const clock = new SimulatedClock();
    const server = new ScriptedServer((statement) => (statement === 'slow' ? clock.sleep(4900) : gate.wait));
    Object.assign(server, { product: 'tidb', waits: [] });
    await using s = await openSessions(server, ['A'], { clock });
    expect(await clock.runUntil(s.A.start('slow').blocked())).toBe(false);
    const step = s.A.start('update');
    void clock.sleep(20_000).then(gate.free);
    // A schedule checks a blocked statement after every line, so only the first check takes the long period.
    for (const quietMs of [5000, 250]) {
      const begin = clock.monotonic();
      expect(await clock.runUntil(step.waitsFor())).toMatchObject({ kind: 'unknown', blockers: [] });
      expect(clock.monotonic() - begin).toBe(quietMs);
    }
    gate.free();
    expect(await clock.runUntil(step.blocked())).toBe(false);
  });

  it("fall back to the quiet period on time if TiDB's lock views are slow", async () => {
    const gate = held();
    const clock = new SimulatedClock();
    const server = new ScriptedServer(() => gate.wait);
    Object.assign(server, { product: 'tidb', lockWaits: () => clock.sleep(60_000).then(() => []) });
    await using s = await openSessions(server, ['A'], { clock });
    const begin = clock.monotonic();
    expect(await clock.runUntil(s.A.start('update').waitsFor())).toMatchObject({ kind: 'unknown' });
    expect(clock.monotonic() - begin).toBe(5000);
  });

  it.each([
    ['tidb', 1205, [true, false]],
    ['tidb', 3572, [false, false]],
    ['mariadb', 1205, [false, false]],
  ])('on %s, report a wait that no view listed if it ends with error %i: %j', async (product, errno, expected) => {
    const clock = new SimulatedClock();
    const server = new ScriptedServer(() => clock.sleep(1000).then(() => failure(errno)));
    Object.assign(server, { product, waits: [] });
    await using s = await openSessions(server, ['A'], { clock });
    const step = s.A.start('update');
    expect([await clock.runUntil(step.blocked()), await clock.runUntil(step.blocked())]).toEqual(expected);
  });

  it('return errors as values, and reject a full queue and duplicate names', async () => {
    const server = new ScriptedServer(() => failure(1213));
    await using s = await openSessions(server, ['A'], { maxQueued: 1 });
    const step = s.A.start('update');
    expect(() => s.A.start('one more')).toThrow(/maxQueued/);
    expect(await step.outcome()).toMatchObject({ ok: false, error: { errno: 1213, class: 'conflict' } });
    await expect(openSessions(server, ['A', 'A'])).rejects.toThrow(/duplicate session name/);
  });

  it('reject an array of placeholder values', async () => {
    await using s = await openSessions(new ScriptedServer(), ['A']);
    // @ts-expect-error -- the call of a JavaScript user who knows mysql2
    expect(() => s.A.start('SELECT ?', [1])).toThrow('pass the values as { parameters: [...] }');
  });

  it('can drop a response on purpose, and reconnect', async () => {
    const server = new ScriptedServer();
    await using s = await openSessions(server, ['A']);
    await expect(s.A.query('COMMIT', { loseAnswer: true })).rejects.toMatchObject({ errno: 2013 });
    await expect(s.A.query('SELECT 1')).rejects.toMatchObject({ errno: 2006 });
    await s.A.reconnect();
    await s.A.query('SELECT 1');
    expect(server.log).toEqual(['1: COMMIT', '1: drop', '2: SELECT 1']);
  });

  it('are all closed when one cannot be opened', async () => {
    const server = new ScriptedServer((_, serverId) => (serverId === 2 ? failure(1045) : undefined));
    await expect(openSessions(server, ['A', 'B'], { prepare: ['x'] })).rejects.toMatchObject({ errno: 1045 });
    expect(server.log.filter((line) => line.endsWith('close'))).toEqual(['2: close', '1: close']);
  });
});

describe('a pool', () => {
  it('resets a connection before reuse, and rejects a released session', async () => {
    const server = new ScriptedServer();
    await using pool = new SessionPool(server, { size: 1 });
    const first = await pool.acquire('first');
    await first.query('SET autocommit = 0');
    await first.release();
    expect(() => first.start('SELECT 1')).toThrow(/first: the session was released/);
    await expect(first.release()).rejects.toThrow(/already released/);
    await using second = await pool.acquire();
    await second.query('SELECT 2');
    expect(server.log).toEqual(['1: SET autocommit = 0', '1: reset', '1: SELECT 2']);
  });

  it('times out a waiter, and hands a released session to the next one', async () => {
    const clock = new SimulatedClock();
    await using pool = new SessionPool(new ScriptedServer(), { size: 1, acquireTimeoutMs: 500, clock });
    const first = await pool.acquire();
    const late = clock.runUntil(pool.acquire('late'));
    await expect(late).rejects.toThrow("late: none of the pool's 1 sessions became available within 500 ms");
    const next = pool.acquire('next');
    await first.release();
    expect((await next).name).toBe('next');
  });

  it('replaces connections that reach maxStatements or break', async () => {
    const server = new ScriptedServer();
    await using pool = new SessionPool(server, { size: 1, maxStatements: 2 });
    const use = async (action: 'query' | 'drop'): Promise<number> => {
      await using session = await pool.acquire();
      if (action === 'drop') session.drop();
      else await session.query('SELECT 1');
      return session.serverId;
    };
    expect([await use('query'), await use('query'), await use('drop'), await use('query')]).toEqual([1, 1, 2, 3]);
  });
});
