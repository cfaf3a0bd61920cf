import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { launch } from '../runner/launch.js';
import type { ServerProcess } from '../runner/launch.js';
import { cacheFolder, PeerUnavailable } from '../runner/toolchains.js';

/** How a MySQL-compatible server is installed, named and started. */
interface Distribution {
  readonly program: string;
  /** Matches its version text, and not that of another program with the same name. */
  readonly version: RegExp;
  /** Where to get it, for the message if it is missing. */
  readonly from: string;
  readonly flags: readonly string[];
  /**
   * The program that initializes a data directory with a passwordless `root`. If absent, the server does that itself.
   */
  readonly installer?: string;
  readonly initialize: readonly string[];
}

const distributions = {
  mariadb: {
    program: 'mariadbd',
    version: /MariaDB/,
    from: "Debian's mariadb-server-core",
    flags: ['--skip-log-bin', '--innodb-log-file-size=16M'],
    installer: 'mariadb-install-db',
    initialize: ['--auth-root-authentication-method=normal', '--skip-name-resolve'],
  },
  mysql: {
    program: 'mysqld',
    // MariaDB's packages have a program of this name, too.
    version: /^(?!.*MariaDB)/,
    from: "conda-forge's mysql-server",
    flags: ['--skip-log-bin', '--innodb-redo-log-capacity=32M', '--mysqlx=OFF'],
    initialize: ['--initialize-insecure', '--innodb-redo-log-capacity=32M'],
  },
} as const satisfies Record<string, Distribution>;

export type DatabaseProduct = keyof typeof distributions;

export interface DatabaseOptions {
  /** Default `mariadb`. */
  readonly product?: DatabaseProduct | undefined;
  /**
   * When the log is flushed: at every commit (`1`), or about once a second (`0`). `0` is faster, but loses acknowledged
   * commits if the process is killed. Default `0`.
   */
  readonly flushAtCommit?: 0 | 1 | undefined;
  /** Makes MyRocks the default storage engine of MariaDB. */
  readonly hasMyRocks?: boolean | undefined;
  /** Default: a free port. */
  readonly port?: number | undefined;
}

/** A new MariaDB data directory already has this schema and user. MySQL's does not. */
const firstStatements = `CREATE DATABASE IF NOT EXISTS test;
CREATE USER IF NOT EXISTS root@127.0.0.1;
GRANT ALL ON *.* TO root@127.0.0.1 WITH GRANT OPTION;
`;

/**
 * Extends the PATH. Debian installs servers outside the PATH of ordinary users, and a MySQL that is installed only for
 * these tests is in `cacheFolder`.
 */
const environment = {
  ...process.env,
  PATH: [process.env['PATH'], '/usr/sbin', '/sbin', join(cacheFolder, 'mysql/bin')].join(':'),
};

function findProgram({ program, version, from }: Distribution): string {
  const found = environment.PATH.split(':')
    .map((folder) => join(folder, program))
    .find((path) => {
      const { status, stdout } = spawnSync(path, ['--version'], { encoding: 'utf8' });
      return status === 0 && version.test(stdout);
    });
  if (found === undefined) throw new PeerUnavailable(`no ${program} on the path (${from})`);
  return found;
}

function withMyRocks(distribution: Distribution): Distribution {
  const folder = [join(cacheFolder, 'myrocks'), '/']
    .map((root) => join(root, 'usr/lib/mysql/plugin'))
    .find((path) => existsSync(join(path, 'ha_rocksdb.so')));
  if (folder === undefined) throw new PeerUnavailable("no ha_rocksdb.so (Debian's mariadb-plugin-rocksdb)");
  const flags = [
    `--plugin-dir=${folder}`,
    '--plugin-load-add=ha_rocksdb',
    '--default-storage-engine=rocksdb',
    '--rocksdb-flush-log-at-trx-commit=0',
  ];
  return { ...distribution, flags: [...distribution.flags, ...flags] };
}

/** A locally installed database server, run as a process with a separate data directory. */
export class DatabaseServer implements AsyncDisposable {
  readonly port: number;
  readonly #distribution: Distribution;
  readonly #program: string;
  readonly #folder: string;
  readonly #flags: readonly string[];
  #process: ServerProcess | undefined;

  private constructor(distribution: Distribution, program: string, port: number, folder: string, flushAtCommit: 0 | 1) {
    this.#distribution = distribution;
    this.#program = program;
    this.port = port;
    this.#folder = folder;
    this.#flags = [
      '--no-defaults',
      ...asRoot(),
      `--datadir=${join(folder, 'data')}`,
      '--bind-address=127.0.0.1',
      `--port=${port}`,
      `--socket=${join(folder, 's.sock')}`,
      `--pid-file=${join(folder, 'pid')}`,
      `--init-file=${join(folder, 'init.sql')}`,
      '--local-infile=1',
      '--secure-file-priv=',
      '--skip-name-resolve',
      `--innodb-flush-log-at-trx-commit=${flushAtCommit}`,
      '--character-set-server=utf8mb4',
      '--collation-server=utf8mb4_general_ci',
      ...distribution.flags,
    ];
  }

  /**
   * Resolves when the server accepts connections. It has an empty schema `test` and a user `root` without a password.
   */
  static async start({
    product = 'mariadb',
    port,
    flushAtCommit = 0,
    hasMyRocks = false,
  }: DatabaseOptions = {}): Promise<DatabaseServer> {
    const distribution = hasMyRocks ? withMyRocks(distributions[product]) : distributions[product];
    const program = findProgram(distribution);
    const folder = mkdtempSync(join(tmpdir(), `peers-${product}-`));
    const server = new DatabaseServer(distribution, program, port ?? (await freePorts(1))[0]!, folder, flushAtCommit);
    try {
      server.#install();
      await server.restart();
      return server;
    } catch (error) {
      await server.stop();
      throw error;
    }
  }

  get url(): string {
    return `mysql://root@127.0.0.1:${this.port}/test`;
  }

  /**
   * The command that starts the server in the foreground on the same data. After `kill`, a caller can use it to manage
   * the server itself.
   */
  get command(): string {
    return [this.#program, ...this.#flags].join(' ');
  }

  /** Restarts the server on the same data. */
  async restart(): Promise<void> {
    await this.#process?.stopWith('SIGTERM');
    const server = launch([this.#program, ...this.#flags], { env: environment });
    this.#process = server;
    while (!(await takesConnections(this.port))) {
      if (!server.running) throw new Error(`${this.#distribution.program} ended: ${server.output}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  /** Kills the process with SIGKILL. */
  async kill(): Promise<void> {
    await this.#process?.kill();
  }

  async stop(): Promise<void> {
    await this.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  #install(): void {
    const { installer: program = this.#program, initialize: own } = this.#distribution;
    writeFileSync(join(this.#folder, 'init.sql'), firstStatements);
    const flags = ['--no-defaults', ...asRoot(), `--datadir=${join(this.#folder, 'data')}`, ...own];
    const { status, stdout, stderr } = spawnSync(program, flags, { encoding: 'utf8', env: environment });
    if (status !== 0)
      throw new Error(`${program} did not create a data directory: ${`${stdout}${stderr}`.slice(-800)}`);
  }
}

/** The server refuses to run as root without this flag. */
function asRoot(): readonly string[] {
  return process.getuid?.() === 0 ? ['--user=root'] : [];
}

function takesConnections(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1');
    // Wait for the first byte of the greeting, because an open port does not mean that the server is ready.
    socket.once('data', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', () => resolve(false));
    socket.once('close', () => resolve(false));
  });
}
