import { SimulatedClock } from '@tikv-client/runtime';
import { formatRecording, parseRecording, recordServer, replayServer } from '@tikv-client/sql-session';
import type { SqlError, SqlServer } from '@tikv-client/sql-session';
import { failure, ScriptedServer } from '@tikv-client/sql-session/internal';
import { describe, expect, test } from 'vitest';
import { recordSchedule, runSchedule } from './run-schedule.js';
import type { ScheduleRun } from './run-schedule.js';

/**
 * `block N` waits for connection N until it is killed. `block N for MS ERRNO` also ends by itself, with that error or
 * with success. The observer is connection 1, and the sessions follow in the order of their first lines.
 */
class BlockingServer extends ScriptedServer {
  readonly #pending: Map<number, (error?: SqlError) => void>;
  onKill = (end: (error?: SqlError) => void): void => end(failure(1317));

  constructor(clock: SimulatedClock) {
    const pending = new Map<number, (error?: SqlError) => void>();
    super((sql, waiter) => {
      const [, blocker, ms, errno] = /^block (\d+)(?: for (\d+)(?: (\d+))?)?$/.exec(sql) ?? [];
      if (blocker === undefined) return undefined;
      this.waits = [...(this.waits ?? []), { waiter, blockers: [Number(blocker)], kind: 'row' }];
      return new Promise((resolve) => {
        const end = (error?: SqlError): void => {
          this.waits = this.waits?.filter((wait) => wait.waiter !== waiter);
          this.log.push(`${waiter}: ended`);
          resolve(error ?? { affectedRows: 1 });
        };
        pending.set(waiter, end);
        if (ms !== undefined)
          void clock.sleep(Number(ms)).then(() => end(errno === undefined ? undefined : failure(Number(errno))));
      });
    });
    this.#pending = pending;
    this.waits = [];
    this.#clock = clock;
  }

  readonly #clock: SimulatedClock;

  override async kill(serverId: number, what: string): Promise<void> {
    await super.kill(serverId, what);
    void this.#clock.sleep(50).then(() => this.onKill((error) => this.#pending.get(serverId)?.(error)));
  }
}

function setUp(): {
  server: BlockingServer;
  clock: SimulatedClock;
  run: (text: string, target?: SqlServer) => Promise<ScheduleRun | undefined>;
  record: (text: string) => Promise<string | undefined>;
} {
  const clock = new SimulatedClock();
  const server = new BlockingServer(clock);
  // The sandbox does not know the fake statements.
  const options = { clock, database: 'd', allow: ['server'] } as const;
  return {
    server,
    clock,
    run: (text, target = server) => clock.runUntil(runSchedule(target, text, options)),
    record: (text) => clock.runUntil(recordSchedule(server, text, options)),
  };
}

describe('a schedule that ends in a wait', () => {
  const text = 'A: BEGIN\nB: block 2 => waits for A (row)';

  test('is recorded with that wait', async () => {
    expect(await setUp().record('A: BEGIN\nB: block 2')).toBe(text);
  });

  test('has its blocked statement cancelled before any session closes, and before the final checks', async () => {
    const { server, run } = setUp();
    expect(await run(`${text}\nfinally: check`)).toMatchObject({ warnings: [] });
    expect(server.log.slice(3)).toEqual(['3: kill query', '3: ended', '2: close', '3: close', '1: check', '1: close']);
  });

  test.each([
    ['the latest wait', 'B: block 2 => waits\nC: block 2 => waits', [4, 3]],
    ['a wait for another blocked session', 'B: block 4 => waits\nC: block 2 => waits', [3, 4]],
  ])('cancels %s first', async (_, lines, order) => {
    const { server, run } = setUp();
    await run(`A: BEGIN\n${lines}`);
    const events = order.flatMap((id) => [`${id}: kill query`, `${id}: ended`]);
    expect(server.log.filter((line) => /kill|ended/.test(line))).toEqual(events);
  });

  test.each([
    ['has no effect', (): void => {}],
    ['arrives too late', (end: () => void): void => end()],
  ])('warns if the kill %s', async (_, onKill) => {
    const { server, run } = setUp();
    server.onKill = onKill;
    expect((await run(text))?.warnings).toEqual([
      { line: 2, message: expect.stringContaining('may have taken effect') },
    ]);
  });

  test('fails if the wait ends just after the last line, and a recording has that result', async () => {
    const brief = 'A: BEGIN\nB: block 2 for 300 => waits\nA: [drop]';
    await expect(setUp().run(brief)).rejects.toMatchObject({
      line: 2,
      expected: 'a wait until the end',
      actual: '1 changed; if that is right, add "B: => 1 changed"',
    });
    expect(await setUp().record(brief)).toBe(`${brief}\nB: => 1 changed`);
  });

  test('passes if the wait times out just after the last line', async () => {
    expect(await setUp().run('A: BEGIN\nB: block 2 for 300 1205 => waits')).toMatchObject({ warnings: [] });
  });

  test('warns that a blocker which the server does not name is unchecked', async () => {
    const { server, run } = setUp();
    const lockWaits = server.lockWaits.bind(server);
    server.lockWaits = async () => (await lockWaits())?.map((wait) => ({ ...wait, blockers: [] }));
    expect((await run(text))?.warnings).toEqual([{ line: 2, message: expect.stringContaining('cannot be checked') }]);
  });

  test('replays from a recording', async () => {
    const { server, clock, run } = setUp();
    const recorded = recordServer(server);
    await run(`${text}\nA: look`, recorded.server);
    const replay = replayServer(parseRecording(formatRecording(recorded.recording())), {}, { clock });
    expect(await run(`${text}\nA: look`, replay)).toMatchObject({ warnings: [] });
  });
});
