import type { Clock } from '@tikv-client/runtime';
import { codeOf } from '../target/failure.js';
import type { RunStatistics } from '../measure/run-statistics.js';

/** The limits of a run, which stops at the first one reached. */
export interface RunLimits {
  /** The maximum duration in milliseconds. */
  readonly durationMs?: number | undefined;
  /** The maximum number of operations. */
  readonly operations?: number | undefined;
}

/** One operation of a worker. */
export interface Task {
  readonly kind: string;
  readonly work: () => Promise<void>;
  readonly ended?: () => void;
  /** The pause before the worker's next task. */
  readonly pauseMs?: number;
}

/** Runs each worker as a closed-loop client until a limit is reached. Failures are counted, not thrown. */
export async function runWorkers<Worker>(
  workers: readonly Worker[],
  { durationMs = Infinity, operations = Infinity, signal }: RunLimits & { readonly signal: AbortSignal },
  { clock, statistics }: { readonly clock: Clock; readonly statistics: RunStatistics },
  next: (worker: Worker, index: number) => Task | undefined,
): Promise<void> {
  const deadline = statistics.startedAt + durationMs;
  let begun = 0;
  const run = async (worker: Worker, index: number): Promise<void> => {
    while (begun < operations && !signal.aborted && clock.monotonic() < deadline) {
      const task = next(worker, index);
      if (task === undefined) break;
      begun += 1;
      const from = clock.monotonic();
      let error: string | undefined;
      try {
        await task.work();
      } catch (failure) {
        error = codeOf(failure);
      }
      task.ended?.();
      const to = clock.monotonic();
      statistics.record(task.kind, to, to - from, error);
      // Yield, so that a target that fails immediately cannot starve timers and signals.
      if (error !== undefined || task.pauseMs !== undefined) await clock.sleep(task.pauseMs ?? 1);
    }
    statistics.loadEndedAt ??= clock.monotonic();
  };
  await Promise.all(workers.map(run));
  statistics.end(clock.monotonic());
}
