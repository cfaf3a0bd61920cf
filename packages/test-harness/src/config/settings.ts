import { realFaultNames } from '../target/trouble/real-faults.js';
import { anyText, duration, fileSize, names, onOff, oneOf, share, text, whole } from './setting.js';
import type { Settings } from './setting.js';

export const logLevels = ['debug', 'info', 'warn', 'error'] as const;

const day = 86_400_000;

/** Which server, and who asks it. */
export const serverSettings = {
  target: {
    flag: '--target <url>',
    variable: 'TIDB_URL',
    about:
      'mysql://user@host:port/database (also tidb://, mariadb://), tikv://pd1,pd2, etcd://user@host:port, or replay:FILE',
    schema: text,
  },
  'server.host': {
    flag: '-H, --host <address>',
    variable: 'TIDB_HOST',
    about: 'host, or host:port, of the server',
    schema: text,
    fallback: '127.0.0.1',
  },
  'server.port': {
    flag: '--port <n>',
    variable: 'TIDB_PORT',
    about: 'port of the server',
    schema: whole(1, 65_535),
    fallback: 4000,
  },
  'server.user': {
    flag: '-u, --user <name>',
    variable: 'TIDB_USER',
    about: 'who connects',
    schema: text,
    fallback: 'root',
  },
  'server.password': {
    flag: '--password <password>',
    variable: 'TIDB_PASSWORD',
    about: 'password; other users of this machine can see it in the list of processes',
    schema: anyText,
    secret: true,
  },
  'server.passwordFile': {
    flag: '--password-file <file>',
    variable: 'TIDB_PASSWORD_FILE',
    about: 'file with the password in its first line',
    schema: text,
  },
  'server.passwordPrompt': {
    flag: '--no-password-prompt',
    about: 'never ask for a password that the server wants and nobody gave',
    schema: onOff,
    fallback: true,
  },
  'server.database': {
    flag: '-d, --database <name>',
    variable: 'TIDB_DATABASE',
    about: 'schema to work in; without it plugins get one of their own, dropped afterwards',
    schema: text,
  },
  'server.tls': {
    flag: '--tls <how>',
    about: 'TLS to a SQL server: required (verifies its certificate and host name) or insecure (verifies nothing)',
    schema: oneOf('required', 'insecure'),
  },
  'server.ca': {
    flag: '--ca <file>',
    about: "CA certificates that verify the server's certificate (PEM); enables TLS",
    schema: text,
  },
  'server.cert': { flag: '--cert <file>', about: 'client certificate (PEM); enables TLS', schema: text },
  'server.key': { flag: '--key <file>', about: 'private key of the client certificate (PEM)', schema: text },
  'server.tlsServerName': {
    flag: '--tls-server-name <name>',
    about: "name that a SQL server's certificate must have, if it is not the host; enables TLS",
    schema: text,
  },
  'server.connectTimeout': {
    flag: '--connect-timeout <time>',
    about: 'longest wait for a connection',
    schema: duration(1, day),
    fallback: '10s',
  },
} as const satisfies Settings;

/** Which tests, how many at once, in which order. */
export const runSettings = {
  'run.tags': { flag: '--tags <names>', about: 'only tests with one of these tags', schema: names },
  'run.withoutTags': { flag: '--without-tags <names>', about: 'no test with one of these tags', schema: names },
  'run.tests': {
    flag: '--tests <names>',
    about: 'only tests whose id or title holds one of these texts, whatever their case',
    schema: names,
  },
  'run.workers': {
    flag: '--workers <n>',
    about: 'tests under way at the same time, each in a schema of its own',
    schema: whole(1, 256),
    fallback: 4,
  },
  'run.shard': {
    flag: '--shard <part/parts>',
    about: 'one part of all tests, as 2/3: for several machines',
    schema: text,
  },
  'run.repeat': {
    flag: '--repeat <n>',
    about: 'runs everything so often, until something fails',
    schema: whole(1, 1_000_000),
    fallback: 1,
  },
  'run.rerun': {
    flag: '--rerun-failures <file>',
    about: 'only what failed in the run that wrote this file (--json)',
    schema: text,
  },
  'run.compare': {
    flag: '--compare <file>',
    about:
      'runs the tests of an earlier run (--json) and tells what changed: verdicts, rows, errors, waits; exit code 1 if anything did',
    schema: text,
  },
  'run.order': {
    flag: '--order <order>',
    about: 'listed, or random by the seed',
    schema: oneOf('listed', 'random'),
    fallback: 'listed',
  },
  'run.seed': {
    flag: '--seed <n>',
    about: 'seed of the order and of what tests draw',
    schema: whole(0, 2 ** 32 - 1),
    fallback: 1,
  },
  'run.timeout': {
    flag: '--timeout <time>',
    about: 'longest time of one test',
    schema: duration(1, day),
    fallback: '60s',
  },
  'run.duration': {
    flag: '--duration <time>',
    about: 'how long clients work in each test of the suite workloads (default: by --scale), on top of --timeout',
    schema: duration(100, day),
  },
  'run.scale': {
    flag: '--scale <share>',
    about: 'share of the rows that tests are meant for, above 0, at most 1',
    schema: share,
    fallback: 0.01,
  },
  'run.record': {
    flag: '--record <file>',
    about: 'writes down what the server answered, for --target replay:FILE',
    schema: text,
  },
  'run.writeAnswers': {
    flag: '--write-answers',
    about: 'writes what the server answers into files of schedules, where they do not say it yet',
    schema: onOff,
    fallback: false,
  },
  'run.dryRun': {
    flag: '--dry-run',
    about: 'prints how each schedule or pasted report is read, without contacting a server',
    schema: onOff,
    fallback: false,
  },
  'run.allow': {
    flag: '--allow <kinds>',
    about:
      'lets schedules change the server outside their own schema: schemas, globals, accounts, files, kill, server or all',
    schema: names,
  },
  'run.interleavings': {
    flag: '--interleavings <n>',
    about:
      'plays the sessions of a schedule in so many orders; the smallest that breaks its lines finally: and always: is written beside it',
    schema: whole(1, 1_000_000),
  },
  'run.keepSchemas': {
    flag: '--keep-schemas',
    about: 'leaves the schemas of failed tests on the server',
    schema: onOff,
    fallback: false,
  },
} as const satisfies Settings;

/** What clients at work do, and what happens to them. */
export const workloadSettings = {
  'workload.duration': {
    flag: '--duration <time>',
    about: 'how long clients work (default: 10s, where --operations is not given)',
    schema: duration(100, day),
  },
  'workload.operations': {
    flag: '--operations <n>',
    about: 'how much all clients do together, instead of or beside --duration',
    schema: whole(1, 1_000_000_000),
  },
  'workload.clients': {
    flag: '--clients <n>',
    about: 'clients at work at the same time',
    schema: whole(1, 4096),
    fallback: 8,
  },
  'workload.prepare': {
    flag: '--prepare <statement>',
    about: 'what each connection to a SQL server asks first, such as SET SESSION TRANSACTION ISOLATION LEVEL …',
    schema: text,
  },
  'workload.faults': {
    flag: '--faults <names>',
    about: `none, all or names; on a server of yours ${realFaultNames(true).join(', ')} (default: none), on an embedded cluster those of demo --help`,
    schema: text,
  },
  'workload.start': {
    flag: '--start <command>',
    about: 'starts the server of --target, ends it afterwards, and may kill or pause it meanwhile',
    schema: text,
  },
  'workload.ca': { flag: '--ca <file>', about: 'replaces server.ca for TiKV and etcd', schema: text },
  'workload.cert': { flag: '--cert <file>', about: 'replaces server.cert for TiKV and etcd', schema: text },
  'workload.key': { flag: '--key <file>', about: 'replaces server.key for TiKV and etcd', schema: text },
  'workload.mode': {
    flag: '--mode <mode>',
    about: 'raw or txn: which keys of TiKV, where both have a workload of this name',
    schema: oneOf('raw', 'txn'),
  },
  'workload.apiVersion': { flag: '--api-version <n>', about: 'of a real TiKV, 1 or 2', schema: oneOf('1', '2') },
  'workload.keyspace': { flag: '--keyspace <name>', about: 'of a real TiKV with API version 2', schema: text },
} as const satisfies Settings;

/** The cluster that a program starts. */
export const clusterSettings = {
  'cluster.members': {
    flag: '--members <n>',
    about: 'stores of TiKV, or members of etcd',
    schema: whole(1, 9),
    fallback: 3,
  },
  'cluster.apiVersion': {
    flag: '--api-version <n>',
    about: 'of TiKV: 1 for raw or transactional keys, 2 for both',
    schema: oneOf('1', '2'),
    fallback: '2',
  },
} as const satisfies Settings;

export const pythonSettings = {
  'python.program': {
    flag: '--python <program>',
    variable: 'PYTHON',
    about: 'interpreter for plugins in Python, 3.8 or later',
    schema: text,
    fallback: 'python3',
  },
} as const satisfies Settings;

export const outputSettings = {
  'output.verbose': {
    flag: '-v, --verbose',
    about: 'every test with its time, and what plugins print',
    schema: onOff,
    fallback: false,
  },
  'output.showSql': {
    flag: '--show-sql',
    variable: 'SHOW_SQL',
    about: 'every statement, with its session, its time and its answer',
    schema: onOff,
    fallback: false,
  },
  'output.json': { flag: '--json <file>', about: 'writes the whole result as JSON', schema: text },
  'output.junit': { flag: '--junit <file>', about: 'writes a JUnit report, for CI', schema: text },
  'output.report': {
    flag: '--report <file>',
    about: 'writes one HTML page with a timeline of every session',
    schema: text,
  },
} as const satisfies Settings;

/** How to look at import jobs. */
export const monitorSettings = {
  'monitor.interval': {
    flag: '--interval <time>',
    about: 'time between two looks at the import jobs',
    schema: duration(10, day),
    fallback: '5s',
  },
  'monitor.duration': {
    flag: '--duration <time>',
    about: 'how long to look on while jobs run',
    schema: duration(10, 30 * day),
    fallback: '5m',
  },
} as const satisfies Settings;

/** What made-up rows look like. */
export const dataSettings = {
  'data.rows': {
    flag: '-r, --rows <n>',
    about: 'rows to write',
    schema: whole(1, 10_000_000_000),
    fallback: 100_000,
  },
  'data.columns': {
    flag: '--columns <which>',
    about: 'simple (id, name, age) or complex (14 columns after a header)',
    schema: oneOf('simple', 'complex'),
    fallback: 'complex',
  },
  'data.format': {
    flag: '-f, --format <format>',
    about: 'csv or tsv; without it the name of the file decides',
    schema: oneOf('csv', 'tsv'),
  },
  'data.escapeFormulas': {
    flag: '--escape-formulas',
    about: "puts ' before text that a spreadsheet would evaluate, such as phone numbers; not for files to import",
    schema: onOff,
    fallback: false,
  },
} as const satisfies Settings;

/** What every command may write down while it works. */
export const logSettings = {
  'log.file': {
    flag: '--log-file <file>',
    variable: 'TIDB_LOG_FILE',
    about: 'a log in JSON lines, in numbered files of which six are kept: harness.log is harness.1.log',
    schema: text,
  },
  'log.level': {
    flag: '--log-level <level>',
    variable: 'TIDB_LOG_LEVEL',
    about: 'debug (every statement, too), info, warn or error',
    schema: oneOf(...logLevels),
    fallback: 'info',
  },
  'log.size': {
    flag: '--log-size <size>',
    about: 'size of one file of the log: 500k, 10m, 1g',
    schema: fileSize,
    fallback: '10m',
  },
} as const satisfies Settings;

/** Everything that a configuration file may hold. */
export const allSettings = {
  ...serverSettings,
  ...runSettings,
  ...pythonSettings,
  ...outputSettings,
  ...monitorSettings,
  ...dataSettings,
  ...logSettings,
  ...workloadSettings,
  ...clusterSettings,
} as const;
