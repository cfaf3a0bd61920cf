import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { freePorts } from '@tikv-client/simulator';
import { readyLine } from '../../../../../peers/src/etcd/etcd-servers.js';
import type { EtcdProgram } from '../../../../../peers/src/etcd/etcd-servers.js';
import { launch } from '../../../../../peers/src/runner/launch.js';
import type { ServerProcess } from '../../../../../peers/src/runner/launch.js';
import { cpuMicrosOf, residentBytesOf } from '../../../measure/proc.js';

/** A one-member cluster in a separate process, with default settings and no TLS. */
export class MemberProcess {
  readonly endpoint: string;
  readonly #clients: EtcdClient[] = [];
  readonly #process: ServerProcess;

  private constructor(program: EtcdProgram, folder: string, port: number, peerPort: number) {
    const [clientUrl, peerUrl] = [`http://127.0.0.1:${port}`, `http://127.0.0.1:${peerPort}`];
    this.endpoint = `127.0.0.1:${port}`;
    const flags = [
      `--data-dir=${folder}`,
      `--listen-client-urls=${clientUrl}`,
      `--advertise-client-urls=${clientUrl}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=default=${peerUrl}`,
    ];
    this.#process = launch([...program.command, ...flags], { readyLine });
  }

  /** Starts an empty member, calls `use`, then removes the member, its clients and its data. */
  static async run<Result>(program: EtcdProgram, use: (member: MemberProcess) => Promise<Result>): Promise<Result> {
    const [port, peerPort] = await freePorts(2);
    const folder = mkdtempSync(join(tmpdir(), 'bench-etcd-'));
    const member = new MemberProcess(program, folder, port!, peerPort!);
    try {
      await member.#process.untilReady();
      return await use(member);
    } finally {
      await member.#stop('SIGKILL');
      rmSync(folder, { recursive: true, force: true });
    }
  }

  /** CPU time since the process started. */
  get cpuMs(): number {
    return cpuMicrosOf(this.#process.child.pid) / 1000;
  }

  get residentMiB(): number {
    return residentBytesOf(this.#process.child.pid) / 2 ** 20;
  }

  /** Returns a client that is closed when the member stops. */
  connect(endpoint = this.endpoint): EtcdClient {
    const client = createEtcdClient({ endpoints: endpoint, timeoutMs: 120_000 });
    this.#clients.push(client);
    return client;
  }

  /** Returns the member's CPU time during `work`, in milliseconds. */
  async cpuMsOf(work: () => Promise<unknown>): Promise<number> {
    const before = this.cpuMs;
    await work();
    return this.cpuMs - before;
  }

  async restart(): Promise<void> {
    await this.#stop('SIGTERM');
    this.#process.start();
    await this.#process.untilReady();
  }

  async #stop(signal: NodeJS.Signals): Promise<void> {
    for (const client of this.#clients.splice(0)) client.close();
    await this.#process.stopWith(signal);
  }
}
