import { rmSync } from 'node:fs';
import { eventually } from '../../runner/eventually.js';
import { launch } from '../../runner/launch.js';
import type { ServerProcess } from '../../runner/launch.js';
import { outputOf } from '../../runner/run-cases.js';
import { argumentsOf, readyLine } from '../etcd-servers.js';
import type { EtcdFlags, EtcdProgram } from '../etcd-servers.js';

/** A member that does not serve clients after this long is killed. */
const startMs = 90_000;

export interface Header {
  readonly member_id: string;
  readonly revision: string;
}

/** One member's data directory and ports. Different programs can run on them in turn. */
export class Member {
  readonly #flags: EtcdFlags;
  #process: ServerProcess | undefined;

  constructor(flags: EtcdFlags) {
    this.#flags = flags;
  }

  get #url(): string {
    return this.#flags['listen-client-urls']!;
  }

  /** Resolves when the member serves clients, which needs a quorum. */
  async start({ command }: EtcdProgram): Promise<void> {
    const server = launch([...command, ...argumentsOf(this.#flags)], { readyLine });
    this.#process = server;
    const limit = setTimeout(() => void server.kill(), startMs);
    await server.untilReady().finally(() => clearTimeout(limit));
  }

  async stop(signal: NodeJS.Signals): Promise<void> {
    await this.#process?.stopWith(signal);
  }

  async save([program, ...args]: EtcdProgram['command'], file: string): Promise<void> {
    await outputOf(program, [...args, 'snapshot', 'save', file, `--endpoints=${this.#url}`]);
  }

  async restore([program, ...args]: EtcdProgram['command'], file: string): Promise<void> {
    const identity = argumentsOf(this.#flags).filter((flag) => /^--(name|data-dir|initial-)/.test(flag));
    await outputOf(program, [...args, 'snapshot', 'restore', file, '--replace', ...identity]);
  }

  /** Removes this member through `other`, adds it again, and starts it on an empty directory. */
  async rejoin(other: Member, { name, command }: EtcdProgram): Promise<void> {
    const { id } = await this.status();
    await this.stop('SIGTERM');
    rmSync(this.#flags['data-dir']!, { recursive: true });
    const changes = { remove: { ID: id }, add: { peerURLs: [this.#flags['listen-peer-urls']] } };
    for (const [action, request] of Object.entries(changes)) {
      await eventually(action, () => other.call(`cluster/member/${action}`, request).then(() => true));
    }
    await this.start({ name, command: [...command, '--initial-cluster-state=existing'] });
  }

  /** Calls the JSON gateway. */
  async call<Body>(path: string, request: object = {}): Promise<Body & { readonly header: Header }> {
    const options = { method: 'POST', body: JSON.stringify(request), signal: AbortSignal.timeout(20_000) };
    const response = await fetch(`${this.#url}/v3/${path}`, options);
    if (!response.ok) throw new Error(`${path} on ${this.#flags['name']}: ${await response.text()}`);
    return (await response.json()) as Body & { readonly header: Header };
  }

  async status(): Promise<{ readonly id: string; readonly leader: string | undefined }> {
    const { header, leader } = await this.call<{ leader?: string }>('maintenance/status');
    return { id: header.member_id, leader };
  }

  /** The number of snapshots that this process has received from the member `id`. */
  async snapshotsFrom(id: string): Promise<number> {
    const metrics = await (await fetch(`${this.#url}/metrics`)).text();
    const name = `etcd_network_snapshot_receive_success{From="${BigInt(id).toString(16)}"} `;
    return Number(
      metrics
        .split('\n')
        .find((line) => line.startsWith(name))
        ?.slice(name.length) ?? 0,
    );
  }
}
