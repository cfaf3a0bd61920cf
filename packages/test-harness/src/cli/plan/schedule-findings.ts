import { readFileSync } from 'node:fs';
import type { ScheduleModule } from '../../plugin/load-schedule.js';
import { SavedSchedules } from '../../plugin/saved-schedules.js';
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
      if (interleaves) for (const path of paths) new SavedSchedules(path, 'smallest').clear();
    },
    describe: () =>
      describePastes(schedules) +
      describeWritten(originals, replay) +
      (interleaves ? describeSmallest(paths, replay) : ''),
  };
}

/**
 * Lists the unused lines and warnings of each pasted bug report. If the server's results were written into the report's file, also
 * states whether they match the output in the report.
 */
function describePastes(schedules: readonly ScheduleModule[]): string {
  return schedules
    .flatMap(({ path, unused, warnings, comparison }) =>
      [unused, warnings, comparison()].map((lines) => (lines.length === 0 ? '' : `${path}: ${lines.join('\n')}\n`)),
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
  const once = replay.replace(/ --(?:(?:interleavings|max-orders)[ =]\S+|all-orders)/g, '');
  return paths
    .flatMap((original) =>
      new SavedSchedules(original, 'smallest')
        .list()
        .slice(0, 1)
        .map(({ path, schedule }) => {
          const indented = schedule.trimEnd().replaceAll(/^/gm, '  ');
          return `${path} is the smallest schedule that fails:\n${indented}\nrerun: ${once.replace(original, path)}\n`;
        }),
    )
    .join('\n');
}
