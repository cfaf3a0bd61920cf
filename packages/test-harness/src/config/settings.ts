import { defaultMaxOrders } from '@tikv-client/sql-schedule/internal';
import { realFaultNames } from '../target/faults/real-faults.js';
import { defaultTikvFaults } from './default-faults.js';
import { anyText, duration, fileSize, fraction, inGroup, integer, nameList, oneOf, onOff, text } from './setting.js';
import { fuzzSettings } from './fuzz-settings.js';
import { sessionSettings } from './session-settings.js';

export const logLevels = ['debug', 'info', 'warn', 'error'] as const;

export const dayMs = 86_400_000;

/** The server and the login. */
export const serverSettings = {
  ...inGroup('Connection', {
    target: {
      flag: '--target <url>',
      variable: 'TIDB_URL',
      about:
        'Server to run on: mysql://user@host:port/database (also tidb:// and mariadb://), tikv://pd1,pd2, etcd://user@host:port, tikv or etcd for an embedded cluster, or replay:FILE for a recording',
      schema: text,
    },
    'server.host': {
      flag: '-H, --host <address>',
      variable: 'TIDB_HOST',
      about: 'Address of the SQL server, as host or host:port',
      schema: text,
      fallback: '127.0.0.1',
    },
    'server.port': {
      flag: '--port <n>',
      variable: 'TIDB_PORT',
      about: 'Port of the SQL server',
      schema: integer(1, 65_535),
      fallback: 4000,
    },
    'server.user': {
      flag: '-u, --user <name>',
      variable: 'TIDB_USER',
      about: 'User name for a SQL server, or for etcd with authentication',
      schema: text,
      fallback: 'root',
    },
    'server.password': {
      flag: '--password <password>',
      variable: 'TIDB_PASSWORD',
      about: 'Password for the login. As a flag, it is visible in the process list; prefer --password-file',
      schema: anyText,
      secret: true,
    },
    'server.passwordFile': {
      flag: '--password-file <file>',
      variable: 'TIDB_PASSWORD_FILE',
      about: 'Read the password from the first line of this file',
      schema: text,
    },
    'server.passwordPrompt': {
      flag: '--no-password-prompt',
      about: 'Do not prompt when a SQL server needs a password and none was given',
      schema: onOff,
      fallback: true,
    },
    'server.database': {
      flag: '-d, --database <name>',
      variable: 'TIDB_DATABASE',
      about: 'Schema to connect to. Without it, each Python handler gets a temporary schema',
      schema: text,
    },
    'server.connectTimeout': {
      flag: '--connect-timeout <time>',
      about: 'Timeout for connecting to a SQL server',
      schema: duration(1, dayMs),
      fallback: '10s',
    },
  }),
  ...inGroup('TLS', {
    'server.tls': {
      flag: '--tls <mode>',
      about: 'Use TLS to a SQL server: required verifies its certificate and host name, and insecure verifies neither',
      schema: oneOf('required', 'insecure'),
    },
    'server.ca': {
      flag: '--ca <file>',
      about: "CA certificates that verify the server's certificate (PEM). Enables TLS",
      defaultText: "Node's CAs",
      schema: text,
    },
    'server.cert': { flag: '--cert <file>', about: 'Client certificate (PEM). Enables TLS', schema: text },
    'server.key': { flag: '--key <file>', about: 'Private key of the client certificate (PEM)', schema: text },
    'server.tlsServerName': {
      flag: '--tls-server-name <name>',
      about: "Name that a SQL server's certificate must have. Enables TLS",
      defaultText: 'the host',
      schema: text,
    },
  }),
} as const;

/** `serverSettings`, with help for a command that supports only SQL servers. */
export const sqlServerSettings = {
  ...serverSettings,
  target: {
    ...serverSettings.target,
    about:
      'SQL server to run on: mysql://user@host:port/database (also tidb:// and mariadb://), or replay:FILE for a recording',
  },
  'server.user': { ...serverSettings['server.user'], about: 'User name for the SQL server' },
} as const;

/** Which tests run, and how. */
export const runSettings = {
  ...inGroup('Test selection', {
    'run.tags': {
      flag: '--tags <names>',
      about: 'Select tests that have one of these comma-separated tags',
      schema: nameList,
    },
    'run.withoutTags': {
      flag: '--without-tags <names>',
      about: 'Exclude tests that have one of these comma-separated tags',
      schema: nameList,
    },
    'run.tests': {
      flag: '--tests <names>',
      about: 'Select tests whose ID or title contains one of these comma-separated strings, ignoring case',
      schema: nameList,
    },
    'run.shard': {
      flag: '--shard <index/count>',
      about: 'Run one share of the tests, such as 2/3 on the second of three machines',
      schema: text,
    },
    'run.rerun': {
      flag: '--rerun-failures <file>',
      about: 'Run only the tests that failed in this --json result',
      schema: text,
    },
  }),
  ...inGroup('Execution', {
    'run.workers': {
      flag: '--workers <n>',
      about: 'Tests to run concurrently, each in a separate schema',
      schema: integer(1, 256),
      fallback: 4,
    },
    'run.repeat': {
      flag: '--repeat <n>',
      about: 'Run the tests n times with new random values, stopping at the first failure',
      schema: integer(1, 1_000_000),
      fallback: 1,
    },
    'run.order': {
      flag: '--order <order>',
      about: 'Order of the tests: listed, or random (shuffled by --seed)',
      schema: oneOf('listed', 'random'),
      fallback: 'listed',
    },
    'run.seed': {
      flag: '--seed <n>',
      about: 'Seed for the test order and for random values in tests',
      schema: integer(0, 2 ** 32 - 1),
      fallback: 1,
    },
    'run.timeout': {
      flag: '--timeout <time>',
      about: 'Timeout of one test',
      schema: duration(1, dayMs),
      fallback: '60s',
    },
    'run.duration': {
      flag: '--duration <time>',
      about: 'Duration of each test in the "workloads" suite, in addition to --timeout',
      defaultText: 'set by --scale',
      schema: duration(100, dayMs),
    },
    'run.scale': {
      flag: '--scale <fraction>',
      about: "Fraction of each test's nominal row count, above 0 and at most 1",
      schema: fraction,
      fallback: 0.01,
    },
    'run.keepSchemas': {
      flag: '--keep-schemas',
      about: 'Keep the schemas of failed tests on the server',
      schema: onOff,
      fallback: false,
    },
  }),
  ...inGroup('Files for IMPORT INTO', {
    'run.dataFolder': {
      flag: '--data-folder <dir-or-url>',
      variable: 'TIDB_DATA_FOLDER',
      about: 'Where tests put the files that the server reads: a directory, or an s3:// URL with credentials',
      defaultText: 'the temporary directory; tests are skipped if the server cannot read it',
      schema: text,
    },
    'run.serverDataFolder': {
      flag: '--server-data-folder <dir-or-url>',
      variable: 'TIDB_SERVER_DATA_FOLDER',
      about: 'The path or URL under which the server finds --data-folder, such as its mount in a container',
      defaultText: 'the same as --data-folder',
      schema: text,
    },
  }),
  ...inGroup('Comparing and recording', {
    'run.compare': {
      flag: '--compare <file>',
      about:
        'Rerun the tests of this --json result and report changed verdicts, rows, errors and lock waits. The exit code is 1 if anything changed',
      schema: text,
    },
    'run.record': {
      flag: '--record <file>',
      about: "Record the server's responses, for use with --target replay:FILE",
      schema: text,
    },
  }),
  ...inGroup('Schedules', {
    'run.writeAnswers': {
      flag: '--write-answers',
      about: "Write the server's results into the schedule lines that have none",
      schema: onOff,
      fallback: false,
    },
    'run.dryRun': {
      flag: '--dry-run',
      about: 'Print how each schedule or pasted report is read, without contacting a server',
      schema: onOff,
      fallback: false,
    },
    'run.allow': {
      flag: '--allow <kinds>',
      about:
        'Let schedules change the server outside their own schema: a comma-separated list of schemas, globals, accounts, files, kill and server, or all',
      schema: nameList,
    },
    'run.interleavings': {
      flag: '--interleavings <n>',
      about:
        "Try n interleavings of a schedule's sessions. The smallest one that violates a finally: or always: line is saved as NAME.smallest.txt",
      schema: integer(1, 1_000_000),
    },
    'run.allOrders': {
      flag: '--all-orders',
      about: "Check a schedule's finally: and always: lines in every order of its sessions' statements",
      schema: onOff,
      fallback: false,
    },
    'run.against': {
      flag: '--against <url>',
      about:
        'Run every order of a schedule on this SQL server as well as on --target, and compare rows, errors, lock waits and final tables. Each difference is shrunk and saved as NAME.difference-N.txt',
      schema: text,
    },
    'run.againstPasswordFile': {
      flag: '--against-password-file <file>',
      about: 'Read the password for --against from the first line of this file',
      schema: text,
    },
    'run.targetSet': {
      flag: '--target-set <settings>',
      about:
        "Start a schedule's sessions on --target with this isolation level and these variables, as in isolation=read-committed,tidb_txn_mode=optimistic",
      schema: sessionSettings,
    },
    'run.againstSet': {
      flag: '--against-set <settings>',
      about:
        "Start a schedule's sessions on --against with this isolation level and these variables, as in isolation=serializable",
      schema: sessionSettings,
    },
    'run.maxOrders': {
      flag: '--max-orders <n>',
      about: 'With --all-orders or --against: if a schedule has more orders, try a sample of n, chosen by --seed',
      schema: integer(1, 1_000_000_000),
      fallback: defaultMaxOrders,
    },
  }),
} as const;

/** The load that a workload generates, its faults, and its access to TiKV and etcd. */
export const workloadSettings = {
  ...inGroup('Workload', {
    'workload.duration': {
      flag: '--duration <time>',
      about: 'Duration of the workload, such as 500ms, 30s or 2m',
      defaultText: '10s, unless --operations is set',
      schema: duration(100, dayMs),
    },
    'workload.operations': {
      flag: '--operations <n>',
      about: 'Stop after n operations in total. Can be combined with --duration',
      schema: integer(1, 1_000_000_000),
    },
    'workload.clients': { flag: '--clients <n>', about: 'Concurrent clients', schema: integer(1, 4096), fallback: 8 },
    'workload.prepare': {
      flag: '--prepare <statement>',
      about: 'Statement that each SQL connection runs first, such as SET SESSION TRANSACTION ISOLATION LEVEL …',
      schema: text,
    },
  }),
  ...inGroup('Faults', {
    'workload.faults': {
      flag: '--faults <names>',
      about: `Faults to inject: none, all or a comma-separated list. A real server supports ${realFaultNames(true).join(', ')}. For an embedded cluster, an unknown name prints the list`,
      defaultText: `${defaultTikvFaults.join(',')} on embedded TiKV, all on embedded etcd, none on a real server`,
      schema: text,
    },
    'workload.start': {
      flag: '--start <command>',
      about:
        'Shell command that starts the server of --target. Faults can then kill or pause the server, and the harness stops it afterwards',
      schema: text,
    },
  }),
  ...inGroup('TiKV and etcd', {
    'workload.ca': { flag: '--ca <file>', about: 'Overrides server.ca for TiKV and etcd', schema: text },
    'workload.cert': { flag: '--cert <file>', about: 'Overrides server.cert for TiKV and etcd', schema: text },
    'workload.key': { flag: '--key <file>', about: 'Overrides server.key for TiKV and etcd', schema: text },
    'workload.mode': {
      flag: '--mode <mode>',
      about: 'Key space for a workload that exists in both: raw or txn',
      defaultText: 'txn',
      schema: oneOf('raw', 'txn'),
    },
    'workload.apiVersion': {
      flag: '--api-version <n>',
      about: 'API version of the TiKV cluster: 1 or 2',
      defaultText: '1 on a real cluster, otherwise the one that the mode needs',
      schema: oneOf('1', '2'),
    },
    'workload.keyspace': {
      flag: '--keyspace <name>',
      about: 'Keyspace on a real TiKV cluster with API version 2',
      defaultText: 'DEFAULT',
      schema: text,
    },
  }),
} as const;

/** The embedded cluster of the `cluster` command. */
export const clusterSettings = inGroup('Embedded cluster', {
  'cluster.members': {
    flag: '--members <n>',
    about: 'Number of TiKV stores or etcd members',
    schema: integer(1, 9),
    fallback: 3,
  },
  'cluster.apiVersion': {
    flag: '--api-version <n>',
    about: 'API version of the TiKV cluster: 1 holds either raw or transactional keys, and 2 holds both',
    schema: oneOf('1', '2'),
    fallback: '2',
  },
});

export const pythonSettings = inGroup('Python', {
  'python.program': {
    flag: '--python <program>',
    variable: 'PYTHON',
    about: 'Interpreter for plugins, Python 3.8 or later',
    schema: text,
    fallback: 'python3',
  },
});

export const outputSettings = inGroup('Output', {
  'output.verbose': {
    flag: '-v, --verbose',
    about: 'Print each test with its duration, and the output of plugins',
    schema: onOff,
    fallback: false,
  },
  'output.showSql': {
    flag: '--show-sql',
    variable: 'SHOW_SQL',
    about: 'Print each statement with its session, duration and result',
    schema: onOff,
    fallback: false,
  },
  'output.json': { flag: '--json <file>', about: 'Write the full result as JSON', schema: text },
  'output.junit': { flag: '--junit <file>', about: 'Write a JUnit XML report for CI', schema: text },
  'output.report': {
    flag: '--report <file>',
    about: 'Write a self-contained HTML report with a timeline of every session',
    schema: text,
  },
});

/** How `monitor` polls import jobs. */
export const monitorSettings = inGroup('Polling', {
  'monitor.interval': {
    flag: '--interval <time>',
    about: 'Time between polls of the import jobs',
    schema: duration(10, dayMs),
    fallback: '5s',
  },
  'monitor.duration': {
    flag: '--duration <time>',
    about: 'Stop polling after this long, even if jobs are still running',
    schema: duration(10, 30 * dayMs),
    fallback: '5m',
  },
});

/** The rows that `generate-data` writes. */
export const dataSettings = inGroup('Generated data', {
  'data.rows': {
    flag: '-r, --rows <n>',
    about: 'Rows to write',
    schema: integer(1, 10_000_000_000),
    fallback: 100_000,
  },
  'data.columns': {
    flag: '--columns <set>',
    about: 'Columns to write: simple (id, name and age, without a header) or complex (14 columns with a header)',
    schema: oneOf('simple', 'complex'),
    fallback: 'complex',
  },
  'data.format': {
    flag: '-f, --format <format>',
    about: 'File format: csv or tsv',
    defaultText: 'tsv for a .tsv file, otherwise csv',
    schema: oneOf('csv', 'tsv'),
  },
  'data.escapeFormulas': {
    flag: '--escape-formulas',
    about:
      "Put ' before text that a spreadsheet would evaluate, such as +49 phone numbers. This changes the data, so do not use it for imports",
    schema: onOff,
    fallback: false,
  },
});

/** The log, which every command supports. */
export const logSettings = inGroup('Logging', {
  'log.file': {
    flag: '--log-file <file>',
    variable: 'TIDB_LOG_FILE',
    about: 'Write a JSON-lines log to numbered files: harness.log becomes harness.1.log. The last six files are kept',
    schema: text,
  },
  'log.level': {
    flag: '--log-level <level>',
    variable: 'TIDB_LOG_LEVEL',
    about: 'Log level: debug (includes every statement), info, warn or error',
    schema: oneOf(...logLevels),
    fallback: 'info',
  },
  'log.size': {
    flag: '--log-size <size>',
    about: 'Size at which the next log file starts, such as 500k, 10m or 1g',
    schema: fileSize,
    fallback: '10m',
  },
});

/** Every key that a configuration file may contain. */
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
  ...fuzzSettings,
} as const;
