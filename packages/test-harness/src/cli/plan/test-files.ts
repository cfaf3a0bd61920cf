import type { Test } from '@tikv-client/sql-test';
import { workloadTests } from '@tikv-client/sql-test/internal';
import { suiteTests } from '@tikv-client/sql-test/suites';
import { pickSettings } from '../../config/setting.js';
import type { Values } from '../../config/setting.js';
import { runSettings } from '../../config/settings.js';
import { isModulePath } from '../../plugin/load-module.js';
import type { TestModule } from '../../plugin/load-module.js';
import { isSchedulePath, loadSchedule } from '../../plugin/load-schedule.js';
import { assertUniqueIds, selectTests } from '../../run/tests/select-tests.js';

/** The settings that select tests. */
export const selectionSettings = pickSettings(runSettings, 'run.tags', 'run.withoutTags', 'run.tests');

type SelectionValues = Values<typeof selectionSettings> & Partial<Pick<Values<typeof runSettings>, 'run.duration'>>;

/** The test files among the arguments, in order. The modules are already imported; schedules are read and parsed here. */
export function loadTestFiles(args: readonly string[], modules: readonly TestModule[]): readonly TestModule[] {
  return args.flatMap((argument) =>
    isSchedulePath(argument) ? loadSchedule(argument) : (modules.find(({ path }) => path === argument) ?? []),
  );
}

/** The SQL tests that the arguments and settings select. `ids` restricts them further. Throws SelectionError. */
export function selectSqlTests(
  args: readonly string[],
  files: readonly TestModule[],
  values: SelectionValues,
  ids?: ReadonlySet<string>,
): readonly Test[] {
  const suites = args.filter((argument) => !isModulePath(argument) && !isSchedulePath(argument));
  const fromFiles = files.flatMap((file) => file.tests(values));
  // If the arguments name test files and no suite, the built-in tests are left out.
  const tests =
    fromFiles.length > 0 && suites.length === 0
      ? fromFiles
      : [...suiteTests, ...workloadTests(values['run.duration']), ...fromFiles];
  assertUniqueIds(tests);
  return selectTests(tests, {
    suites: suites.length === 0 ? undefined : [...suites, ...fromFiles.map(({ suite }) => suite)],
    tags: values['run.tags'],
    withoutTags: values['run.withoutTags'],
    texts: values['run.tests'],
    ids,
  });
}
