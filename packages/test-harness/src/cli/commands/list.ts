import { onOneLine } from '../../report/failure-trace.js';
import type { CommandDefinition } from '../command.js';
import { loadTestFiles, selectionSettings, selectSqlTests } from '../plan/test-files.js';

export const listCommand: CommandDefinition<typeof selectionSettings> = {
  name: 'list',
  summary: 'List tests',
  description: 'List SQL tests, one per line, with tab-separated ID, suite, tags and title.',
  args: { '[suite-or-file...]': 'Built-in suites, test modules or schedule files (default: every built-in suite)' },
  examples: ['list', 'list txn', 'list --tests deadlock'],
  settings: selectionSettings,
  takesModules: true,
  plan({ config, args, modules, io }) {
    const tests = selectSqlTests(args, loadTestFiles(args, modules), config.values);
    return {
      kind: 'tool',
      execute() {
        for (const { id, suite, tags, title } of tests)
          io.print([id, suite, tags.join(',') || '-', title].map(onOneLine).join('\t'));
        return 0;
      },
    };
  },
};
