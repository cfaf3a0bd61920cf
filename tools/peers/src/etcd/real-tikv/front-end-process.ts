import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { freePorts } from '@tikv-client/simulator';
import { end, untilReady } from '../etcd-servers.js';
import { frontEndProgram } from '../our-program.js';

const probe = new URL('memory-probe.mjs', import.meta.url).href;
const heapLimitMib = 256;

/** The memory of a process, in bytes. */
export interface Memory {
  /** The resident set, before any forced collection. */
  readonly resident: number;
  readonly peakResident: number;
  /** The JavaScript heap and its buffers, after a forced collection. */
  readonly live: number;
}

/** An `etcd-tikv` process on free loopback ports, with a heap of 256 MiB. */
export class FrontEndProcess {
  readonly endpoint: string;
  readonly #child: ChildProcess;
  #log = '';

  private constructor(flags: readonly string[], [clientPort, peerPort]: readonly number[]) {
    this.endpoint = `127.0.0.1:${clientPort}`;
    const node = [`--max-old-space-size=${heapLimitMib}`, '--expose-gc', `--import=${probe}`];
    const urls = [
      `--listen-client-urls=http://${this.endpoint}`,
      `--advertise-client-urls=http://${this.endpoint}`,
      `--listen-peer-urls=http://127.0.0.1:${peerPort}`,
    ];
    const [program, ...main] = frontEndProgram().command;
    this.#child = spawn(program, [...node, ...main, ...urls, ...flags], {
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    });
    this.#child.stderr?.on('data', (chunk: Buffer) => (this.#log = (this.#log + chunk.toString()).slice(-2000)));
  }

  /** Resolves when the front end serves clients. */
  static async start(flags: readonly string[]): Promise<FrontEndProcess> {
    const frontEnd = new FrontEndProcess(flags, await freePorts(2));
    await untilReady(frontEnd.#child, 'etcd-tikv');
    return frontEnd;
  }

  /** The end of its log. */
  get log(): string {
    return this.#log;
  }

  async memory(): Promise<Memory> {
    this.#child.send('measure');
    const [memory] = (await once(this.#child, 'message', { signal: AbortSignal.timeout(60_000) })) as [Memory];
    return memory;
  }

  /** Shuts the front end down gracefully, so that the next front end takes over at once. */
  stop(): Promise<void> {
    return end(this.#child, 'SIGTERM');
  }

  kill(): Promise<void> {
    return end(this.#child, 'SIGKILL');
  }
}
