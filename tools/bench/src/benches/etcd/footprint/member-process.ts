import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { freePorts } from '@tikv-client/simulator';
import { end, untilReady } from '../../../../../peers/src/etcd/etcd-servers.js';
import type { EtcdProgram } from '../../../../../peers/src/etcd/etcd-servers.js';
import { cpuMicrosOf, residentBytesOf } from '../../../measure/proc.js';

/** A one-member cluster in a separate process, with default settings and no TLS. */
export class MemberProcess {
  readonly port: number;
  readonly #program: EtcdProgram;
  readonly #flags: readonly string[];
  readonly #clients: EtcdClient[] = [];
  #child: ChildProcess;

  private constructor(program: EtcdProgram, folder: string, port: number, peerPort: number) {
    const [clientUrl, peerUrl] = [`http://127.0.0.1:${port}`, `http://127.0.0.1:${peerPort}`];
    this.port = port;
    this.#program = program;
    this.#flags = [
      `--data-dir=${folder}`,
      `--listen-client-urls=${clientUrl}`,
      `--advertise-client-urls=${clientUrl}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=default=${peerUrl}`,
    ];
    this.#child = this.#spawn();
  }

  /** Starts an empty member, calls `use`, then removes the member, its clients and its data. */
  static async run<Result>(program: EtcdProgram, use: (member: MemberProcess) => Promise<Result>): Promise<Result> {
    const [port, peerPort] = await freePorts(2);
    const folder = mkdtempSync(join(tmpdir(), 'bench-etcd-'));
    const member = new MemberProcess(program, folder, port!, peerPort!);
    try {
      await untilReady(member.#child, program.name);
      return await use(member);
    } finally {
      await member.#stop('SIGKILL');
      rmSync(folder, { recursive: true, force: true });
    }
  }

  /** CPU time since the process started. */
  get cpuMs(): number {
    return cpuMicrosOf(this.#child.pid) / 1000;
  }

  get residentMiB(): number {
    return residentBytesOf(this.#child.pid) / 2 ** 20;
  }

  /** Returns a client that is closed when the member stops. */
  connect(port = this.port): EtcdClient {
    const client = createEtcdClient({ endpoints: `127.0.0.1:${port}`, timeoutMs: 120_000 });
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
    this.#child = this.#spawn();
    await untilReady(this.#child, this.#program.name);
  }

  async #stop(signal: NodeJS.Signals): Promise<void> {
    for (const client of this.#clients.splice(0)) client.close();
    await end(this.#child, signal);
  }

  #spawn(): ChildProcess {
    const [file, ...args] = this.#program.command;
    return spawn(file, [...args, ...this.#flags], { stdio: ['ignore', 'pipe', 'pipe'] });
  }
}
