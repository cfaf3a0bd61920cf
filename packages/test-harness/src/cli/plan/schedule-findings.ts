import { existsSync, readFileSync, rmSync } from 'node:fs';
import { smallestOf } from '../../plugin/load-schedule.js';
import type { ScheduleModule } from '../../plugin/load-schedule.js';
import type { Findings } from './plan.js';

/** The extra output of `run` for schedule files: the files that it wrote, and how to run them. */
export function scheduleFindings(
  schedules: readonly ScheduleModule[],
  {
    writesAnswers,
    interleaves,
    replay,
  }: {
    readonly writesAnswers: boolean;
    readonly interleaves: boolean;
    readonly replay: string;
  },
): Findings {
  const paths = schedules.map(({ path }) => path);
  const originals = new Map<string, string>();
  return {
    prepare() {
      if (writesAnswers) for (const path of paths) originals.set(path, readFileSync(path, 'utf8'));
      // Delete the schedules that an earlier run wrote, which would be mistaken for results of this run.
      if (interleaves) for (const path of paths) rmSync(smallestOf(path), { force: true });
    },
    describe: () =>
      describePastes(schedules) +
      describeWritten(originals, replay) +
      (interleaves ? describeSmallest(paths, replay) : ''),
  };
}

/**
 * Lists the unused lines of each pasted bug report. If the server's results were written into the report's file, also
 * states whether they match the output in the report.
 */
function describePastes(schedules: readonly ScheduleModule[]): string {
  return schedules
    .flatMap(({ path, unused, comparison }) =>
      [unused, comparison()].map((lines) => (lines.length === 0 ? '' : `${path}: ${lines.join('\n')}\n`)),
    )
    .join('');
}

function describeWritten(originals: ReadonlyMap<string, string>, replay: string): string {
  const changed = [...originals].filter(([path, text]) => readFileSync(path, 'utf8') !== text).map(([path]) => path);
  if (changed.length === 0) return '';
  return `${changed.join(', ')}: saved this server's results. Correct any that are wrong, then run the test:
  ${replay.replace(' --write-answers', '')}
`;
}

function describeSmallest(paths: readonly string[], replay: string): string {
  return paths
    .filter((path) => existsSync(smallestOf(path)))
    .map((path) => {
      const command = replay
        .replace(/ --(?:(?:interleavings|max-orders)[ =]\S+|all-orders)/g, '')
        .replace(path, smallestOf(path));
      const schedule = readFileSync(smallestOf(path), 'utf8').trimEnd().replaceAll(/^/gm, '  ');
      return `${smallestOf(path)} is the smallest schedule that fails:\n${schedule}\nrerun: ${command}\n`;
    })
    .join('\n');
}
