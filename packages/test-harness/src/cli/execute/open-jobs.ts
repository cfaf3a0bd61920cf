import { writeFileSync } from 'node:fs';
import { systemClock, systemRandom } from '@tikv-client/runtime';
import { formatRecording, openSqlServer, recordServer, replayServer } from '@tikv-client/sql-session';
import type { Recording, SqlServer, SqlServerOptions } from '@tikv-client/sql-session';
import { describeBuild, watchHealth } from '@tikv-client/sql-session/internal';
import type { Test } from '@tikv-client/sql-test';
import { isOrdersTest, randomRunTag } from '@tikv-client/sql-test/internal';
import { networkFaultNames } from '@tikv-client/workloads/internal';
import { describeHealth } from '../../report/health.js';
import { closeTarget } from '../../run/run-demo.js';
import type { Job } from '../../run/tests/job.js';
import { ordersJob } from '../../run/tests/orders-job.js';
import { pythonJob } from '../../run/tests/python-job.js';
import { testJob } from '../../run/tests/test-job.js';
import { workloadJob } from '../../run/tests/workload-job.js';
import type { FaultInjection } from '../../target/faults/real-faults.js';
import type { CliIo } from '../io.js';
import { addPassword } from '../plan/choose-target.js';
import type { ReplayTarget, SqlTarget } from '../plan/choose-target.js';
import type { PythonTests, SqlTests, WorkloadTests } from '../plan/plan.js';
import { logIn } from './log-in.js';
import { openSqlTarget } from './open-sql-target.js';
import { openTarget } from './open-target.js';
import { blameStrayErrors } from './stray-errors.js';

/** Jobs (tests, workloads or Python files of tests) that are ready to run on an open server or cluster. */
export interface OpenedJobs {
  readonly jobs: readonly Job[];
  /** The target's address and version, for reports. */
  readonly server: string;
  /** Fraction of each test's nominal row count. */
  readonly scale?: number | undefined;
  /** Text to print before the summary. */
  readonly findings?: (() => Promise<string>) | undefined;
  readonly close: () => Promise<void>;
  /** Writes the file of `--record`. Call it after `close`. */
  readonly save?: (() => void) | undefined;
}

/** Opens a SQL server or a recording, and makes a job of each test. */
export async function openSqlJobs(source: SqlTests, io: CliIo): Promise<OpenedJobs> {
  const { target, tests, seed, scale, timeoutMs, keepFailedSchemas, findings } = source;
  findings?.prepare?.();
  const opened = await openTestServer(
    target,
    tests.flatMap(({ faults }) => faults),
    io,
  );
  const { server, connect, injection, save } = withRecording(opened, source.record, { seed: String(seed), scale }, io);
  const options = { seed, scale, timeoutMs, keepFailedSchemas, faults: injection?.faults, ...source.files };
  const serverFor = (test: Test): SqlServer => (test.faults.length > 0 ? injection?.server : undefined) ?? connect();
  const health = target.kind === 'sql' ? watchHealth(opened.server, { logger: io.log }) : undefined;
  let against: SqlServer | undefined;
  const close = async (): Promise<void> => {
    await health?.stop();
    await against?.close();
    await opened.close();
  };
  // Two clients that poll one server's lock views would keep each other's results stale.
  const isSameServer = (): boolean => against?.address === server.address;
  const jobOf = (test: Test): Job =>
    isOrdersTest(test)
      ? ordersJob(test, connect(), { ...options, against: isSameServer() ? connect() : against })
      : testJob(test, serverFor, options);
  try {
    against = source.against && (await logIn(source.against, io)).server;
    for (const { id, announcement } of tests.filter(isOrdersTest))
      if (announcement !== undefined) io.printStatus(`${id}: ${announcement}`);
    const other = against === undefined ? '' : ` against ${against.address} (${await describeBuild(against)})`;
    return {
      jobs: tests.map((test) => blameStrayErrors(jobOf(test))),
      server: `${opened.server.address} (${await describeBuild(server)})${other}`,
      scale,
      findings: async () =>
        [findings?.describe() ?? '', ...describeHealth(await health?.stop())].filter((part) => part !== '').join('\n'),
      close,
      save,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Opens the target, unless plugins get mock connections, and makes a job of each Python file. */
export async function openPythonJobs(source: PythonTests, io: CliIo): Promise<OpenedJobs> {
  const { target, timeoutMs, keepFailedSchemas } = source;
  const { host, port, user, password, database, tls, ca, cert, key, serverName } = source.login;
  // A plugin may open a connection as another user or to another host. That connection inherits the TLS mode and the
  // CA. It inherits the client certificate and the server name only if the host is the same.
  const openServer = (other: SqlServerOptions): Promise<SqlServer> => {
    addPassword(io, other.user, other.password);
    return openSqlServer({ ...(other.host === host ? { tls, ca, cert, key, serverName } : { tls, ca }), ...other });
  };
  const opened = target && (await openTestServer(target, networkFaultNames, io));
  const used = opened && withRecording(opened, target.kind === 'sql' ? source.record : undefined, undefined, io);
  const filters = source.filters?.map((filter) => filter.toLowerCase());
  const jobs = source.files.map((file) =>
    pythonJob(
      file,
      {
        python: source.interpreter,
        openServer: used?.connect,
        injection: used?.injection,
        keepFailedSchemas,
        context: {
          host: host ?? null,
          port: port ?? null,
          username: user ?? null,
          password: password ?? null,
          database: database ?? null,
        },
        environment: { ...io.environment, REAL_DB: String(opened !== undefined) },
        timeoutMs,
        selects: (handler) =>
          filters?.some((filter) => `${file.path}::${handler}`.toLowerCase().includes(filter)) ?? true,
        runTag: () => randomRunTag(systemRandom),
      },
      { clock: systemClock, openServer },
    ),
  );
  const server = opened === undefined ? 'mock connections' : `${opened.server.address} (${opened.server.version})`;
  return { jobs, server, close: async () => opened?.close(), save: used?.save };
}

/** Opens a TiKV or etcd cluster, and makes a job of each workload. */
export async function openWorkloadJobs(
  { options, login, workloads, scale }: WorkloadTests,
  io: CliIo,
): Promise<OpenedJobs> {
  const target = await openTarget(options, { login });
  return {
    jobs: workloads.map((workload) => workloadJob(workload, target, options, { clock: systemClock })),
    server: target.description,
    scale,
    async close() {
      const warning = await closeTarget(target);
      if (warning !== undefined) io.printStatus(`warning: ${warning}`);
    },
  };
}

interface TestServer {
  readonly server: SqlServer;
  /** Returns the server for one test. A recording is replayed from its start each time. */
  readonly connect: () => SqlServer;
  readonly injection?: FaultInjection | undefined;
  readonly close: () => Promise<void>;
  readonly save?: (() => void) | undefined;
}

async function openTestServer(
  target: SqlTarget | ReplayTarget,
  faultNames: readonly string[],
  io: CliIo,
): Promise<TestServer> {
  if (target.kind === 'replay') {
    const connect = (): SqlServer => replayServer(target.recording, { name: target.file });
    return { server: connect(), connect, close: async () => {} };
  }
  const opened = await openSqlTarget(target, faultNames, io);
  const { server, injection } = opened;
  return { server, connect: () => server, injection, close: async () => opened[Symbol.asyncDispose]() };
}

/** Records the server's responses if there is a `file`. Faults are then off, because a recording cannot contain them. */
function withRecording(opened: TestServer, file: string | undefined, run: Recording['run'], io: CliIo): TestServer {
  if (file === undefined) return opened;
  const recorded = recordServer(opened.server, run, io);
  const save = (): void => writeFileSync(file, formatRecording(recorded.recording()));
  return { server: recorded.server, connect: () => recorded.server, close: opened.close, save };
}
