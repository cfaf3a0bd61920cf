import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { eventually } from '../../runner/eventually.js';
import { end } from '../etcd-servers.js';
import type { EtcdFlags, EtcdProgram } from '../etcd-servers.js';

export interface Header {
  readonly member_id: string;
  readonly revision: string;
}

/** One member's data directory and ports. Different programs can run on them in turn. */
export class Member {
  readonly #flags: EtcdFlags;
  #process: ChildProcess | undefined;
  #log = '';

  constructor(flags: EtcdFlags) {
    this.#flags = flags;
  }

  get #url(): string {
    return this.#flags['listen-client-urls']!;
  }

  /** Resolves when the member serves clients, which needs a quorum. */
  start({ command: [program, ...args] }: EtcdProgram): Promise<void> {
    const flags = Object.entries(this.#flags).map(([flag, value]) => `--${flag}=${value}`);
    const child = spawn(program, [...args, ...flags], { stdio: ['ignore', 'ignore', 'pipe'] });
    this.#process = child;
    this.#log = '';
    child.stderr.on('data', (chunk: Buffer) => (this.#log += chunk.toString()));
    const failed = new Promise<never>((_, reject) => {
      child.once('error', reject);
      child.once('close', (code) => reject(new Error(`the member exited with ${code}: ${this.#log.slice(-800)}`)));
    });
    const isReady = async (): Promise<boolean> =>
      this.#log.includes('ready to serve client requests') || child.exitCode !== null || child.killed;
    return Promise.race([failed, eventually('the member is ready', isReady)]);
  }

  async stop(signal: NodeJS.Signals): Promise<void> {
    if (this.#process !== undefined) await end(this.#process, signal);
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
