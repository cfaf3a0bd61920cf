import { writeFileSync } from 'node:fs';
import { systemClock, systemRandom } from '@tikv-client/runtime';
import { formatRecording, openSqlServer, recordServer, replayServer } from '@tikv-client/sql-session';
import type { SqlServer, SqlServerOptions } from '@tikv-client/sql-session';
import { randomRunTag } from '@tikv-client/sql-test/internal';
import { networkFaultNames } from '@tikv-client/workloads/internal';
import { outputSettings, pythonSettings, runSettings, serverSettings } from '../../config/settings.js';
import { findPythonFiles, PluginPathError } from '../../plugin/python/find-python-files.js';
import { PythonMissingError } from '../../plugin/python/python-process.js';
import { PluginLoadError } from '../../plugin/python/run-python-file.js';
import type { PythonRunOptions } from '../../plugin/python/run-python-file.js';
import { pythonJob } from '../../run/tests/python-job.js';
import { readBaseline } from '../baseline.js';
import { UsageError } from '../io.js';
import { openFaultyServer } from '../open-faulty-server.js';
import { sqlChoice } from '../open-server.js';
import { readRecording } from '../read-recording.js';
import { refuseFlags } from '../refuse-flags.js';
import { startable } from '../run-tests.js';
import { checkOutputs } from '../report-run.js';
import { runAndReport } from '../run-and-report.js';
import type { Invocation, SettingsCommand } from '../settings-command.js';

const settings = {
  ...serverSettings,
  ...pythonSettings,
  'run.tests': runSettings['run.tests'],
  'run.workers': runSettings['run.workers'],
  'run.repeat': runSettings['run.repeat'],
  'run.order': runSettings['run.order'],
  'run.seed': runSettings['run.seed'],
  'run.timeout': runSettings['run.timeout'],
  'run.compare': runSettings['run.compare'],
  'run.record': runSettings['run.record'],
  'run.keepSchemas': runSettings['run.keepSchemas'],
  ...startable,
  ...outputSettings,
} as const;

export const pythonCommand: SettingsCommand<typeof settings> = {
  name: 'python',
  about:
    'runs handlers written in Python: files, or folders with test_*.py; on mock connections where no server is named',
  args: '<path...>',
  examples: [
    'python handler.py',
    'python tests/ --target tidb://root@127.0.0.1:4000/test --tests transfer',
    'python tests/ --host db:4000 --junit results.xml',
    'python tests/ --host db:4000 --record tests.jsonl, and elsewhere: python tests/ --target replay:tests.jsonl',
  ],
  notes: `A handler passes when it returns PyState.completed() and nothing was raised:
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
  run,
};

async function run({ config: given, args, replay, io }: Invocation<typeof settings>): Promise<number> {
  const { run: before, config } = readBaseline(given);
  const { values } = config;
  const covers = values['run.tests'] === undefined ? 'everything' : 'the same tests';
  const baseline = before === undefined ? undefined : ({ run: before, covers } as const);
  checkOutputs(config);
  const choice = await sqlChoice(config, 'plugins', io);
  const options: SqlServerOptions = choice.kind === 'replay' ? {} : choice.options;
  const { host, port, user, password, database, tls, ca, cert, key, serverName } = options;
  // A plugin may log in as another user or at another host. That login needs TLS as much as the first one.
  const openServer = (other: SqlServerOptions): Promise<SqlServer> => {
    if (other.password !== other.user) io.secrets?.add(other.password);
    return openSqlServer({ ...(other.host === host ? { tls, ca, cert, key, serverName } : { tls, ca }), ...other });
  };
  let source: PluginServer | undefined;
  try {
    const files = await findPythonFiles(args);
    source = await pluginServer(choice, config, io);
    const wanted = values['run.tests']?.map((text) => text.toLowerCase());
    const jobs = files.map((file) =>
      pythonJob(
        file,
        {
          python: values['python.program'],
          openServer: source?.open,
          trouble: source?.trouble,
          keepFailedSchemas: values['run.keepSchemas'],
          context: {
            host: host ?? null,
            port: port ?? null,
            username: user ?? null,
            password: password ?? null,
            database: database ?? null,
          },
          environment: { ...io.environment, REAL_DB: String(source !== undefined) },
          timeoutMs: values['run.timeout'],
          selects: (handler) =>
            wanted === undefined || wanted.some((text) => `${file.path}::${handler}`.toLowerCase().includes(text)),
          runTag: () => randomRunTag(systemRandom),
        },
        { clock: systemClock, openServer },
      ),
    );
    return await runAndReport({ jobs, where: source?.where ?? 'mock connections', replay, baseline }, config, io);
  } catch (error) {
    if (error instanceof PluginPathError || error instanceof PluginLoadError || error instanceof PythonMissingError)
      throw new UsageError(error.message, { cause: error });
    throw error;
  } finally {
    await source?.close();
  }
}

interface PluginServer {
  readonly where: string;
  /** A real server, or a recording as if nobody had asked it anything. */
  readonly open: () => SqlServer;
  readonly trouble?: PythonRunOptions['trouble'];
  close(): Promise<void>;
}

/** What plugins get their connections from; undefined where nobody named anything: then they get mock ones. */
async function pluginServer(
  choice: Awaited<ReturnType<typeof sqlChoice>>,
  config: Invocation<typeof settings>['config'],
  io: Invocation<typeof settings>['io'],
): Promise<PluginServer | undefined> {
  const file = config.values['run.record'];
  if (choice.kind === 'replay') {
    const recording = readRecording(choice.file);
    refuseFlags(config, settings, {
      'run.keepSchemas': 'a recording has no schemas',
      'workload.start': 'a recording needs no server',
    });
    const open = (): SqlServer => replayServer(recording, { name: choice.file });
    return { where: `${open().address} (${recording.version})`, open, close: async () => {} };
  }
  if (!choice.given) {
    const nobody = 'there is no server, name one with --target';
    refuseFlags(config, settings, {
      'run.record': 'there is no server to listen to, name one with --target',
      'run.keepSchemas': nobody,
      'workload.start': nobody,
      'server.tls': nobody,
      'server.ca': nobody,
      'server.cert': nobody,
      'server.tlsServerName': nobody,
      'server.connectTimeout': nobody,
    });
    return undefined;
  }
  const start = config.values['workload.start'];
  const place = await openFaultyServer(choice.options, { start, faultNames: networkFaultNames }, config, io);
  const { server, exposed, faults } = place;
  const recorded = file === undefined ? undefined : recordServer(server, undefined, io);
  return {
    where: `${server.address} (${server.version})`,
    open: () => recorded?.server ?? server,
    // What happens on the way to the server would not be in its recording.
    trouble: recorded === undefined ? { server: exposed, faults } : undefined,
    close: async () => {
      await place[Symbol.asyncDispose]();
      if (recorded !== undefined) writeFileSync(file!, formatRecording(recorded.recording()));
    },
  };
}
