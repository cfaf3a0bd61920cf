import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { buildEtcd } from '../runner/toolchains.js';
import type { EtcdFlags, EtcdServers } from './etcd-servers.js';
import { frontEndProgram } from './our-program.js';

const run = promisify(execFile);

/** Moves a cluster from etcd to `etcd-tikv` and back, as `docs/etcd-tikv/backup.md` describes. The caller stops the writes. */
export class SnapshotMoves {
  readonly #servers: EtcdServers;
  readonly #folder: string;
  readonly #binaries = buildEtcd();
  #etcdFlags: readonly EtcdFlags[] = [];
  #stopTikv: (() => Promise<void>) | undefined;

  /** `servers` run etcd. `folder` gets the snapshots. */
  constructor(servers: EtcdServers, folder: string) {
    this.#servers = servers;
    this.#folder = folder;
  }

  /** Runs `etcdctl` against the first member, and returns its output. */
  async etcdctl(...args: string[]): Promise<string> {
    const all = [...args, '--endpoints', this.#servers.endpoints[0]!, '--command-timeout=60s'];
    return (await run(this.#binaries.etcdctl, all, { maxBuffer: 64 << 20 })).stdout;
  }

  async clusterId(): Promise<string> {
    return /"ClusterID" : (\d+)/.exec(await this.etcdctl('endpoint', 'status', '-w', 'fields'))![1]!;
  }

  /** Replaces each etcd member with a front end that has its flags, on a new embedded TiKV cluster. */
  async toTikv(): Promise<void> {
    const program = frontEndProgram();
    const storage = await program.startStorage!();
    this.#stopTikv = () => storage.stop();
    const file = join(this.#folder, 'etcd.db');
    const clusterId = await this.clusterId();
    await this.etcdctl('snapshot', 'save', file);
    await this.#servers.replace(program, this.#servers.endpoints[0]!, async (members) => {
      this.#etcdFlags = members;
      const [node, ...main] = program.command;
      await run(node, [
        ...main,
        'snapshot',
        'restore',
        file,
        `--pd=${storage.flags['pd']}`,
        `--cluster-id=${clusterId}`,
      ]);
      return members.map((flags) => ({ ...flags, ...storage.flags, 'initial-cluster-state': 'existing' }));
    });
  }

  /** Replaces the front ends with the former etcd members, on new data directories. */
  async backToEtcd(): Promise<void> {
    const { etcd, etcdutl } = this.#binaries;
    const file = join(this.#folder, 'front-end.db');
    await this.etcdctl('snapshot', 'save', file);
    await this.#servers.replace({ name: 'etcd', command: [etcd] }, this.#servers.endpoints[0]!, () =>
      restoreWithEtcdutl(etcdutl, file, this.#etcdFlags),
    );
  }

  /** Stops the TiKV cluster. */
  async stop(): Promise<void> {
    await this.#stopTikv?.();
  }
}

/** Restores a snapshot for each member, and returns the members' flags with their new data directories. */
export function restoreWithEtcdutl(etcdutl: string, file: string, members: readonly EtcdFlags[]): Promise<EtcdFlags[]> {
  return Promise.all(
    members.map(async (flags) => {
      const folder = `${flags['data-dir']}-of-backup`;
      const same = ['name', 'initial-cluster', 'initial-advertise-peer-urls'].map((flag) => `--${flag}=${flags[flag]}`);
      await run(etcdutl, ['snapshot', 'restore', file, `--data-dir=${folder}`, ...same]);
      return { ...flags, 'data-dir': folder };
    }),
  );
}
