import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { describe, expect, it } from 'vitest';
import { failure, ScriptedServer } from '../testing/scripted-server.js';
import { openSessions } from '../session/open-sessions.js';
import type { SqlError } from '../sql/sql-error.js';
import { CircuitBreaker } from './circuit-breaker.js';
import { ResilientSessions, sqlErrorOf } from './resilient-sessions.js';
import { retry, RetryBudget } from './retry.js';
import { runSqlTransaction } from './run-sql-transaction.js';
import { watchHealth } from './watch-health.js';

const world = (): { clock: SimulatedClock; random: SeededRandom } => ({
  clock: new SimulatedClock(),
  random: new SeededRandom(1),
});

/** Returns a function that rejects with each of `errors`, and then succeeds. */
function flaky(errors: readonly unknown[]): () => Promise<string> {
  const left = [...errors];
  return () => (left.length > 0 ? Promise.reject(left.shift()) : Promise.resolve('done'));
}

describe('the health of a server', () => {
  it('is probed until stop: an error response is not an outage, nor is a lost connection if a new one works', async () => {
    const { clock } = world();
    let probes = 0;
    const server = new ScriptedServer(() => {
      probes += 1;
      if (probes === 2) return failure(1105);
      if (probes === 9) return failure(2013);
      return probes >= 4 && probes <= 7 ? failure(2013) : undefined;
    });
    const logged: string[] = [];
    const record = (message: string): void => void logged.push(message);
    const logger = { debug: record, info: record, warn: record, error: record };
    const health = watchHealth(server, { clock, logger, everyMs: 100 });
    await clock.runUntil(clock.sleep(1_050));
    const { checks, outages } = (await clock.runUntil(health.stop()))!;
    expect([checks, outages]).toEqual([11, [{ atMs: 300, ms: 200 }]]);
    expect(logged).toEqual(['the server is not responding', 'the server is responding again']);
  });
});

describe('retry', () => {
  it('backs off exponentially with full jitter', async () => {
    const { clock, random } = world();
    const pauses: number[] = [];
    const onRetry = (_: unknown, __: number, pauseMs: number): void => void pauses.push(pauseMs);
    const options = { clock, random, baseMs: 100, maxMs: 300, onRetry };
    expect(await clock.runUntil(retry(flaky([1, 2, 3, 4]), options))).toBe('done');
    expect(pauses.every((pause, place) => pause >= 0 && pause < [100, 200, 300, 300][place]!)).toBe(true);
    expect(new Set(pauses).size).toBe(4);
  });

  it('stops when the attempts or the budget run out, or on an error that is not retryable', async () => {
    const { clock, random } = world();
    const options = { clock, random, attempts: 3 };
    const budget = new RetryBudget({ atOnce: 1 });
    const never = flaky(Array.from({ length: 99 }, () => new Error('down')));
    await expect(clock.runUntil(retry(never, options))).rejects.toThrow(
      /gave up after 3 attempts .* \(attempts exhausted\): Error: down/,
    );
    await expect(clock.runUntil(retry(never, { ...options, budget }))).rejects.toThrow(
      /after 2 attempts .* \(budget exhausted\)/,
    );
    await expect(clock.runUntil(retry(never, { ...options, budget }))).rejects.toThrow(/after 1 attempts/);
    await expect(retry(never, { ...options, worthwhile: () => false })).rejects.toThrow(/^down$/);
  });
});

describe('a circuit breaker', () => {
  const fail = (): Promise<never> => Promise.reject(new Error('down'));
  const work = (): Promise<string> => Promise.resolve('done');

  it('opens after failures within the window, allows a trial, and closes after successes', async () => {
    const { clock } = world();
    const states: string[] = [];
    const options = { failures: 3, windowMs: 1_000, recoveryMs: 500, successes: 2, clock };
    const breaker = new CircuitBreaker({ ...options, onChange: (state) => states.push(state) });
    for (const pause of [600, 600, 0]) {
      await expect(breaker.run(fail)).rejects.toThrow('down');
      await clock.advance(pause);
    }
    // The first failure is outside the window.
    expect(breaker.state).toBe('closed');
    await expect(breaker.run(fail)).rejects.toThrow('down');
    await expect(breaker.run(work)).rejects.toMatchObject({ name: 'CircuitOpenError', retryAfterMs: 500 });
    await clock.advance(500);
    await expect(breaker.run(fail)).rejects.toThrow('down');
    await clock.advance(500);
    const [first, second] = await Promise.allSettled([breaker.run(work), breaker.run(work)]);
    expect([first.status, second.status]).toEqual(['fulfilled', 'rejected']);
    await breaker.run(work);
    expect(states).toEqual(['open', 'half-open', 'open', 'half-open', 'closed']);
    await expect(breaker.run(fail)).rejects.toThrow('down');
    expect(breaker.state).toBe('closed');
  });
});

describe('a SQL transaction', () => {
  async function run(
    answers: Readonly<Record<string, readonly (SqlError | undefined)[]>>,
  ): Promise<{ end: unknown; log: string[] }> {
    const left = new Map(Object.entries(answers).map(([statement, list]) => [statement, [...list]]));
    const server = new ScriptedServer((statement) => left.get(statement)?.shift());
    await using s = await openSessions(server, ['A']);
    const { clock, random } = world();
    const transaction = runSqlTransaction(s.A, (session) => session.query('UPDATE').then(() => 7), {
      clock,
      random,
      attempts: 3,
    });
    const end = await clock.runUntil(transaction).catch((error: unknown) => error);
    return { end, log: server.log.map((line) => line.slice(3)) };
  }

  it('is retried as a whole after a conflict', async () => {
    const { end, log } = await run({ UPDATE: [failure(1213)], COMMIT: [failure(9007)] });
    expect(end).toEqual({ end: 'committed', value: 7 });
    const attempts = ['BEGIN UPDATE ROLLBACK', 'BEGIN UPDATE COMMIT ROLLBACK', 'BEGIN UPDATE COMMIT'];
    expect(log.join(' ')).toBe(attempts.join(' '));
  });

  it('reports an unknown COMMIT outcome, and is not retried', async () => {
    const { end, log } = await run({ COMMIT: [failure(2013)] });
    expect(end).toMatchObject({ end: 'unknown', error: { errno: 2013 } });
    expect(log).toEqual(['BEGIN', 'UPDATE', 'COMMIT']);
  });

  it('fails with an error that is not retryable', async () => {
    expect((await run({ UPDATE: [failure(1064)] })).end).toMatchObject({ errno: 1064 });
  });
});

describe('resilient sessions', () => {
  it.each([1, 3])('serve %i callers soon after each outage, and report its cause', async (callers) => {
    const { clock, random } = world();
    let downUntil = 0;
    const server = new ScriptedServer(() => (clock.monotonic() < downUntil ? failure(2013) : undefined));
    await using sessions = new ResilientSessions(server, { clock, random });
    const errors: unknown[] = [];
    const callUntilServed = async (): Promise<void> => {
      try {
        await sessions.run('save', (session) => session.query('UPDATE'));
      } catch (error) {
        errors.push(error);
        await clock.sleep(100).then(callUntilServed);
      }
    };
    for (let outage = 0; outage < 4; outage++) {
      downUntil = clock.monotonic() + 2_000;
      await clock.runUntil(Promise.all(Array.from({ length: callers }, callUntilServed)));
      expect(clock.monotonic() - downUntil).toBeLessThan(1_300);
    }
    expect(new Set(errors.map((error) => sqlErrorOf(error)?.errno))).toEqual(new Set([2013]));
    expect(errors.at(-1)).toMatchObject({ cause: { name: 'CircuitOpenError' } });
  });

  it('discard all connections that a restart has broken, after one attempt', async () => {
    const { clock, random } = world();
    await using sessions = new ResilientSessions(new ScriptedServer(), { clock, random });
    const lease = (): Promise<unknown> => sessions.run('fill', async ({ serverId }) => serverId);
    const broken = new Set(await clock.runUntil(Promise.all(Array.from({ length: 10 }, lease))));
    let attempts = 0;
    await clock.runUntil(
      sessions.run('save', async ({ serverId }) => {
        attempts++;
        if (broken.has(serverId)) throw failure(2013);
      }),
    );
    expect([broken.size, attempts]).toEqual([10, 2]);
  });

  it('replace broken connections, and open the circuit when the server is down', async () => {
    const { clock, random } = world();
    let down = 2;
    const server = new ScriptedServer(() => (down-- > 0 ? failure(2013) : undefined));
    await using sessions = new ResilientSessions(server, { clock, random, breaker: { failures: 3 } });
    const work = (): Promise<unknown> => sessions.run('save', (session) => session.query('UPDATE'));
    await clock.runUntil(work());
    down = Infinity;
    const error = await clock.runUntil(work()).catch((problem: unknown) => problem);
    expect(String(error)).toMatch(/^OperationError: save on scripted: .*the circuit is open/);
    expect(sessions.state).toBe('open');
    expect(sqlErrorOf(new Error('around', { cause: failure(1062) }))?.errno).toBe(1062);
  });
});
