import { formatPlan } from '../plan/fault.js';
import type { Run } from '../run/run-plan.js';
import type { RunFailure } from '../run/run-failure.js';
import { showError } from '../story/show.js';
import { SimulationError } from './simulation-error.js';

const storyLines = 22;

const unfinishedAdvice = `Likely causes:
- A loop ignores the process's signal, or waits for something that a crashed process never does.
- The code awaits a real timer or real I/O, which simulated time does not wait for. Use the process's clock.
- The work needs a higher limitMs or stopAfterRequests.`;

const nondeterminismAdvice = `Likely causes:
- Real time: Date.now, new Date or setTimeout. Use the process's clock.
- Real randomness: Math.random or node:crypto. Use the process's random.
- Real I/O: files, fetch, import(), or a client that was created without the process's deps.
- A variable that outlives a run. Create it in setup.`;

export function failureError({ plan, story }: Run, failure: RunFailure, maxLines = storyLines): SimulationError {
  const replay = formatPlan(plan);
  const { length } = plan.faults;
  const paragraphs = [
    `${failure.message} (seed ${plan.seed}, ${length === 0 ? 'no' : length} ${length === 1 ? 'fault' : 'faults'})`,
    'cause' in failure ? showError(failure.cause) : '',
    story.format(maxLines).join('\n'),
    failure.kind === 'unfinished' ? unfinishedAdvice : '',
    `To repeat this run, add the option replay: '${replay}'`,
  ];
  return new SimulationError(failure.kind, join(paragraphs), { replay, cause: failure.cause });
}

export function nondeterminismError(first: Run, second: Run): SimulationError {
  const [a, b] = [linesOf(first), linesOf(second)];
  const at = a.findIndex((line, index) => line !== b[index]);
  const failed = first.failure === undefined ? second : first;
  const paragraphs = [
    `two runs of seed ${first.plan.seed} differed, so the code depends on something that is not simulated`,
    at === -1 ? 'They differed in their timing.' : `First run:  ${a[at]}\nSecond run: ${b[at]}`,
    nondeterminismAdvice,
    failed.failure === undefined ? '' : `In one of them, ${failureError(failed, failed.failure).message}`,
  ];
  return new SimulationError('nondeterministic', join(paragraphs), { cause: failed.failure?.cause });
}

function linesOf({ story, failure }: Run): string[] {
  return [...story.format(), failure?.message ?? 'the run passed'];
}

function join(paragraphs: readonly string[]): string {
  return paragraphs.filter((text) => text !== '').join('\n\n');
}
