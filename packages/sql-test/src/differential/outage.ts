import { deadlineAfter, systemClock, waitWithin } from '@tikv-client/runtime';
import type { Schedule } from '@tikv-client/sql-schedule';
import type { Order, OrderEvent } from '@tikv-client/sql-schedule/internal';
import { SqlError } from '@tikv-client/sql-session';
import type { ComparisonOptions } from './comparison.js';

/** A crash or a hang of one side. */
export interface Outage {
  readonly verdict: 'crash' | 'hang';
  readonly side: 0 | 1;
  readonly message: string;
  readonly schedule: Schedule;
  readonly order: Order;
  /** The last line that was sent. */
  readonly step: string | undefined;
  /** The events before that line. */
  readonly events: readonly OrderEvent[];
}

export class OutageError extends Error {
  readonly outage: Outage;

  constructor(outage: Outage) {
    super(outage.message);
    this.outage = outage;
  }
}

export interface WatchedSide {
  readonly side: 0 | 1;
  readonly name: string;
}

interface RunHooks {
  readonly signal: AbortSignal;
  readonly onSend: (step: string, events: readonly OrderEvent[]) => void;
}

export const defaultTimeoutMs = 60_000;
/** How long a cancelled run may take to kill its statements and undo its changes. */
const stopGraceMs = 10_000;

/** Limits the time of one run on a server. Rejects with OutageError if the server crashes or hangs. */
export async function watchRun<Result>(
  { side, name }: WatchedSide,
  subject: Pick<Outage, 'schedule' | 'order'>,
  { signal, onRun, clock = systemClock, timeoutMs = defaultTimeoutMs }: ComparisonOptions,
  work: (hooks: RunHooks) => Promise<Result>,
): Promise<Result> {
  let position: Pick<Outage, 'step' | 'events'> = { step: undefined, events: [] };
  const outage = (verdict: Outage['verdict'], problem: string): OutageError =>
    new OutageError({ ...subject, ...position, verdict, side, message: `${name} ${problem}` });
  const hang = (): OutageError => outage('hang', `did not finish the order within ${timeoutMs} ms`);
  signal?.throwIfAborted();
  onRun?.();
  const stop = new AbortController();
  const running = work({
    signal: stop.signal,
    onSend: (step, events) => void (position = { step, events: [...events] }),
  });
  try {
    return await waitWithin(running, clock, { deadline: deadlineAfter(clock, timeoutMs), signal }, hang);
  } catch (error) {
    stop.abort(error);
    await waitWithin(running, clock, { deadline: deadlineAfter(clock, stopGraceMs) }, hang).catch(() => undefined);
    if (!(error instanceof SqlError)) throw error;
    if (error.class === 'connection') throw outage('crash', `dropped its connections (error ${error.errno})`);
    error.message = `on ${name}: ${error.message}`;
    throw error;
  }
}
