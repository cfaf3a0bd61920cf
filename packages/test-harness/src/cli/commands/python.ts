import { outputSettings, pythonSettings, runSettings, sqlServerSettings } from '../../config/settings.js';
import { findPythonFiles } from '../../plugin/python/find-python-files.js';
import type { CommandDefinition, Invocation } from '../command.js';
import { readBaseline } from '../plan/baseline.js';
import { chooseTarget, planSqlTarget } from '../plan/choose-target.js';
import { planTests, startSetting, testSettings } from '../plan/plan-tests.js';
import type { PythonTests, TestsPlan } from '../plan/plan.js';
import { rejectFlags } from '../plan/reject-flags.js';

const settings = {
  ...sqlServerSettings,
  ...startSetting,
  ...pythonSettings,
  'run.tests': runSettings['run.tests'],
  ...testSettings,
  ...outputSettings,
} as const;

export const pythonCommand: CommandDefinition<typeof settings> = {
  name: 'python',
  summary: 'Run test handlers written in Python',
  description: 'Run test handlers written in Python. If no server is specified, they get mock connections.',
  args: { '<path...>': 'Python files, or directories to search for test_*.py' },
  examples: [
    'python handler.py',
    'python tests/ --target tidb://root@127.0.0.1:4000/test --tests transfer',
    'python tests/ --host db:4000 --junit results.xml',
    'python tests/ --host db:4000 --record tests.jsonl',
    'python tests/ --target replay:tests.jsonl',
  ],
  notes: `A handler passes if it returns PyState.completed() without raising an exception:
  from test_rig_python import MultiConnectionTestHandler, PyState
  class TwoSessions(MultiConnectionTestHandler):
      def __init__(self):
          super().__init__(connection_count=2)
      def execute(self, context):
          ann, bob = self.connections
          ann.execute_query("CREATE TABLE t (id INT PRIMARY KEY)")
          assert bob.execute_query("SELECT COUNT(*) AS n FROM t")[0]["n"] == 0
          return PyState.completed()`,
  settings,
  plan: planPython,
};

async function planPython({ config: given, args, replay, io }: Invocation<typeof settings>): Promise<TestsPlan> {
  const filters = given.values['run.tests'];
  const { baseline, config } = readBaseline(given, filters === undefined ? 'everything' : 'the same tests');
  const { values } = config;
  const plan = planTests(config, { replay, baseline });
  const target = planSqlTarget(chooseTarget(config, io), config, 'Python plugins');
  const usesMocks = target.kind === 'sql' && !target.isExplicit;
  if (usesMocks) {
    const needsServer = 'needs a server; specify one with --target';
    rejectFlags(config, settings, {
      'run.record': needsServer,
      'run.keepSchemas': needsServer,
      'workload.start': needsServer,
      'server.tls': needsServer,
      'server.ca': needsServer,
      'server.cert': needsServer,
      'server.tlsServerName': needsServer,
      'server.connectTimeout': needsServer,
    });
  }
  const source: PythonTests = {
    kind: 'python',
    target: usesMocks ? undefined : target,
    login: target.kind === 'sql' ? target.options : {},
    files: await findPythonFiles(args),
    interpreter: values['python.program'],
    filters,
    timeoutMs: values['run.timeout'],
    keepFailedSchemas: values['run.keepSchemas'],
    record: values['run.record'],
  };
  return { ...plan, source };
}
