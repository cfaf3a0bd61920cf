import { execFile } from 'node:child_process';
import { chownSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { launchDaemon } from '../../../runner/launch.js';
import type { ServerProcess } from '../../../runner/launch.js';

const run = promisify(execFile);
const password = 'secret';
/** PostgreSQL refuses to run as root and needs a named user, so it runs as `nobody` if this process is root. */
const nobody = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};
const stopMs = 10_000;

export interface PatroniPrograms {
  /** A Python interpreter that has Patroni installed. */
  readonly python: string;
  /** Folder of PostgreSQL's programs. */
  readonly postgres: string;
}

export interface PatroniPlace {
  readonly name: string;
  readonly apiPort: number;
  readonly postgresPort: number;
}

/** One Patroni process and the PostgreSQL server that it starts, replicates, promotes and stops. */
export class PatroniNode {
  readonly place: PatroniPlace;
  readonly #programs: PatroniPrograms;
  readonly #folder: string;
  readonly #config: string;
  readonly #daemon: ServerProcess;

  constructor(programs: PatroniPrograms, place: PatroniPlace, endpoints: readonly string[], folder: string) {
    this.place = place;
    this.#programs = programs;
    this.#folder = join(folder, place.name);
    mkdirSync(this.#folder, { mode: 0o700 });
    this.#config = join(this.#folder, 'patroni.yml');
    // JSON is YAML.
    writeFileSync(this.#config, JSON.stringify(settings(programs, place, endpoints, this.#folder), undefined, 2));
    if (nobody.uid !== undefined) chownSync(this.#folder, nobody.uid, nobody.gid);
    const options = { ...nobody, env: { ...process.env, HOME: this.#folder } };
    this.#daemon = launchDaemon('patroni', this.#folder, [programs.python, '-m', 'patroni', this.#config], options);
  }

  /** Kills only Patroni. Its PostgreSQL keeps running, as after a real Patroni crash. */
  kill(): Promise<void> {
    return this.#daemon.kill();
  }

  startAgain(): void {
    this.#daemon.start();
  }

  /** The cluster's members as Patroni reports them. */
  async members(): Promise<readonly PatroniMember[]> {
    const response = await fetch(`http://127.0.0.1:${this.place.apiPort}/cluster`);
    return ((await response.json()) as { readonly members: readonly PatroniMember[] }).members;
  }

  /** Runs a query and returns its output, without headers or borders. */
  async query(sql: string): Promise<string> {
    const url = `postgresql://postgres:${password}@127.0.0.1:${this.place.postgresPort}/postgres?connect_timeout=5`;
    const { stdout } = await run(join(this.#programs.postgres, 'psql'), ['-XAtq', '-c', sql, url]);
    return stdout.trim();
  }

  async patronictl(...args: string[]): Promise<void> {
    await run(join(dirname(this.#programs.python), 'patronictl'), ['-c', this.#config, ...args], nobody);
  }

  async stop(): Promise<void> {
    await this.kill();
    const lock = join(this.#folder, 'data/postmaster.pid');
    if (!existsSync(lock)) return;
    const pid = Number(readFileSync(lock, 'utf8').split('\n', 1)[0]);
    try {
      process.kill(pid, 'SIGQUIT');
    } catch {
      return; // It has already exited.
    }
    // PostgreSQL removes this file last during shutdown.
    for (const end = Date.now() + stopMs; existsSync(lock) && Date.now() < end;) {
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}

export interface PatroniMember {
  readonly name: string;
  readonly role: string;
  readonly state: string;
}

function settings(
  { postgres }: PatroniPrograms,
  { name, apiPort, postgresPort }: PatroniPlace,
  endpoints: readonly string[],
  folder: string,
): object {
  const api = `127.0.0.1:${apiPort}`;
  const address = `127.0.0.1:${postgresPort}`;
  return {
    scope: 'staging',
    name,
    restapi: { listen: api, connect_address: api },
    etcd3: { hosts: endpoints },
    bootstrap: {
      // The shortest times that Patroni accepts.
      dcs: { ttl: 20, loop_wait: 1, retry_timeout: 9, postgresql: { use_pg_rewind: true } },
      initdb: [{ encoding: 'UTF8' }, { locale: 'C' }],
    },
    postgresql: {
      listen: address,
      connect_address: address,
      bin_dir: postgres,
      data_dir: join(folder, 'data'),
      pgpass: join(folder, 'pgpass'),
      authentication: {
        superuser: { username: 'postgres', password },
        replication: { username: 'replicator', password },
      },
      parameters: { unix_socket_directories: folder, shared_buffers: '16MB' },
      pg_hba: ['host all all 127.0.0.1/32 scram-sha-256', 'host replication replicator 127.0.0.1/32 scram-sha-256'],
    },
  };
}
