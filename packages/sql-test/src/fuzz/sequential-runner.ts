import { parseSchedule } from '@tikv-client/sql-schedule';
import type { Schedule } from '@tikv-client/sql-schedule';
import { dropSchema, OrderRunner, sequenceOf, settingStatements } from '@tikv-client/sql-schedule/internal';
import type { SqlServer, StepOutcome } from '@tikv-client/sql-session';
import type { ComparedServer, ComparisonOptions } from '../differential/comparison.js';
import { defaultTimeoutMs, OutageError, watchRun } from '../differential/outage.js';
import type { Outage, WatchedSide } from '../differential/outage.js';
import { reuseConnections } from './reuse-connections.js';

/** A schedule in which no statement waits for another. */
export interface Sequence {
  readonly title: string;
  readonly setup: readonly string[];
  readonly lines: readonly { readonly session: string; readonly sql: string }[];
  /** Receives the outcomes so far after each line, and ends the run by returning true. */
  readonly isOver?: ((outcomes: readonly StepOutcome[]) => boolean) | undefined;
}

/** What a run takes over from the previous one. `tables` includes the connections. */
export type Reuse = 'nothing' | 'connections' | 'tables';

/** Runs sequences on one server, one at a time. Disposing of the runner drops its schema. */
export class SequentialRunner implements AsyncDisposable {
  readonly #side: ComparedServer & WatchedSide;
  readonly #reused: SqlServer;
  readonly #database: string;
  readonly #options: ComparisonOptions;
  /** The end of the last run that finished. */
  #previous: Pick<Outage, 'schedule' | 'order' | 'step' | 'events'> | undefined;

  constructor(side: ComparedServer & WatchedSide, database: string, options: ComparisonOptions) {
    this.#side = side;
    this.#reused = reuseConnections(side.server);
    this.#database = database;
    this.#options = options;
  }

  /**
   * Returns the outcome of each line that ran. Rejects with OutageError after a crash or a hang, and with SqlError if the setup
   * fails.
   */
  async run(sequence: Sequence, reuse: Reuse = 'connections'): Promise<StepOutcome[]> {
    const lines = sequence.lines.map(({ session, sql }) => `${session}: ${sql}`);
    const schedule = parseSchedule([...headOf(sequence, this.#side), ...lines].join('\n'));
    const settings = schedule.lines.length - lines.length;
    const isOver = (outcomes: readonly StepOutcome[]): boolean => sequence.isOver?.(outcomes.slice(settings)) === true;
    return (await this.runSchedule(schedule, reuse, isOver)).slice(settings);
  }

  /** As `run`, for a schedule that already contains the settings. */
  async runSchedule(schedule: Schedule, reuse: Reuse, isOver?: Sequence['isOver']): Promise<StepOutcome[]> {
    const { clock, timeoutMs = defaultTimeoutMs } = this.#options;
    const order = sequenceOf(schedule);
    const runner = new OrderRunner(reuse === 'nothing' ? this.#side.server : this.#reused, schedule, {
      ...(clock && { clock }),
      database: this.#database,
      purpose: 'observe',
      isSequential: true,
      mayEndInWait: false,
      isOver: isOver && ((events) => isOver(events.map(({ outcome }) => outcome!))),
      // The limit of the whole run must expire first, so that it reports the hang.
      timeoutMs: 2 * timeoutMs,
    });
    const { events } = await watchRun(this.#side, { schedule, order }, this.#options, (hooks) =>
      runner.run(order, { ...hooks, keepsTables: reuse === 'tables' }),
    ).catch((error: unknown) => {
      // Background work, such as a purge, can crash the server after a run. That run is then the evidence.
      const isBetweenRuns =
        error instanceof OutageError && error.outage.verdict === 'crash' && error.outage.step === undefined;
      throw isBetweenRuns ? new OutageError({ ...error.outage, ...this.#previous }) : error;
    });
    this.#previous = { schedule, order, step: events.at(-1)?.text, events: events.slice(0, -1) };
    return events.map(({ outcome }) => outcome!);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const { server, name } = this.#side;
    await this.#reused.close();
    for (const failure of await dropSchema(server, this.#database))
      this.#options.onCleanupFailure?.(`${name}: ${failure}`);
  }
}

/** The schedule's text before the sequence's lines. It includes the settings, so that a saved file needs no flags. */
export function headOf({ title, setup, lines }: Sequence, side: Pick<ComparedServer, 'settings'>): string[] {
  const set = settingStatements(side);
  const sessions = [...new Set(lines.map(({ session }) => session))];
  return [
    `# ${title}`,
    ...[...set, ...setup].map((sql) => `setup: ${sql}`),
    ...sessions.flatMap((session) => set.map((sql) => `${session}: ${sql}`)),
  ];
}
