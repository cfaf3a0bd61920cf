import { once } from 'node:events';
import { freePorts } from '@tikv-client/simulator';
import { launch } from '../../runner/launch.js';
import type { ServerProcess } from '../../runner/launch.js';
import { readyLine } from '../etcd-servers.js';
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
  readonly #process: ServerProcess;

  private constructor(flags: readonly string[], [clientPort, peerPort]: readonly number[]) {
    this.endpoint = `127.0.0.1:${clientPort}`;
    const node = [`--max-old-space-size=${heapLimitMib}`, '--expose-gc', `--import=${probe}`];
    const urls = [
      `--listen-client-urls=http://${this.endpoint}`,
      `--advertise-client-urls=http://${this.endpoint}`,
      `--listen-peer-urls=http://127.0.0.1:${peerPort}`,
    ];
    const [program, ...main] = frontEndProgram().command;
    this.#process = launch([program, ...node, ...main, ...urls, ...flags], {
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      readyLine,
    });
  }

  /** Resolves when the front end serves clients. */
  static async start(flags: readonly string[]): Promise<FrontEndProcess> {
    const frontEnd = new FrontEndProcess(flags, await freePorts(2));
    await frontEnd.#process.untilReady();
    return frontEnd;
  }

  /** The end of its log. */
  get log(): string {
    return this.#process.output;
  }

  async memory(): Promise<Memory> {
    const { child } = this.#process;
    child.send('measure');
    const [memory] = (await once(child, 'message', { signal: AbortSignal.timeout(60_000) })) as [Memory];
    return memory;
  }

  /** Shuts the front end down gracefully, so that the next front end takes over at once. */
  stop(): Promise<void> {
    return this.#process.stopWith('SIGTERM');
  }

  kill(): Promise<void> {
    return this.#process.kill();
  }
}
