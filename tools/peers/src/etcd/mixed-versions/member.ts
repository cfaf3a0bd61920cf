import { launch } from '../../runner/launch.js';
import type { ServerProcess } from '../../runner/launch.js';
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
