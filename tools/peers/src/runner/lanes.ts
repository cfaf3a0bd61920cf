import { fork } from 'node:child_process';
import { once } from 'node:events';
import { notRun } from './peer-result.js';
import type { PeerResult } from './peer-result.js';

interface Scheduled {
  readonly name: string;
  readonly about: string;
  readonly lane?: string;
}

/** A program that takes `args` and then job names, and sends a `PeerResult` for each job. */
interface Worker {
  readonly file: string;
  readonly args: readonly string[];
}

/**
 * Runs jobs, and returns the results in the order of `jobs`. A lane is a sequence of jobs. All lanes run concurrently,
 * and the jobs that have no lane run afterwards. Each lane is a separate process, because builds and some jobs block
 * their event loop.
 */
export async function runInLanes(
  jobs: readonly Scheduled[],
  worker: Worker,
  onResult: (result: PeerResult) => void,
): Promise<PeerResult[]> {
  const results = new Map<string, PeerResult>();
  const runLane = async (lane: string | undefined): Promise<void> => {
    let left = jobs.filter((job) => job.lane === lane);
    while (left.length > 0) {
      const exit = await runWorker(worker, left, record);
      // If a job crashes its worker, only that job fails, and a new worker runs the remaining jobs.
      const [crashed, ...rest] = left.filter(({ name }) => !results.has(name));
      if (crashed !== undefined) record(notRun(crashed, `its process exited with ${exit}`));
      left = rest;
    }
  };
  function record(result: PeerResult): void {
    results.set(result.name, result);
    onResult(result);
  }
  await Promise.all([...new Set(jobs.flatMap(({ lane }) => lane ?? []))].map(runLane));
  await runLane(undefined);
  return jobs.flatMap(({ name }) => results.get(name) ?? []);
}

async function runWorker(
  { file, args }: Worker,
  jobs: readonly Scheduled[],
  onResult: (result: PeerResult) => void,
): Promise<string> {
  const child = fork(file, [...args, ...jobs.map(({ name }) => name)], { serialization: 'advanced' });
  child.on('message', (message) => onResult(message as PeerResult));
  const [[code, signal]] = await Promise.all([once(child, 'exit'), once(child, 'disconnect')]);
  return signal === null ? `exit code ${String(code)}` : String(signal);
}
