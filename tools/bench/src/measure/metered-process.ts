import { join } from 'node:path';
import { launch } from '../../../peers/src/runner/launch.js';
import type { ServerProcess } from '../../../peers/src/runner/launch.js';
import { meters } from './meters.js';
import type { Meter } from './meters.js';
import { pinned } from './processes.js';

type Request =
  | { readonly kind: 'start'; readonly meter: Meter }
  | { readonly kind: 'read' }
  | { readonly kind: 'run'; readonly waves: number };

/** A program of `load/` that calls `serveMeters`, and prints a line with `ready to` when it is ready. */
export class MeteredProcess {
  readonly #process: ServerProcess;
  #reject: ((error: Error) => void) | undefined;

  /** Starts the program on the packages of the checkout `tree`. */
  constructor(tree: string, command: readonly string[], core: number) {
    this.#process = launch(pinned(command, core), {
      cwd: join(tree, 'tools/bench'),
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      readyLine: /ready to /,
      onCrash: (cause) => this.#fail(cause),
    });
  }

  async untilReady(): Promise<void> {
    await this.#process.untilReady();
  }

  /** Sends one request at a time. Resolves to the meter's count for `read`, and otherwise to 0. */
  request(request: Request): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#reject = reject;
      this.#process.child.once('message', resolve).send(request, (error) => error && this.#fail('has exited'));
    });
  }

  stop(): Promise<void> {
    return this.#process.stopWith('SIGHUP');
  }

  #fail(cause: string): void {
    this.#reject?.(new Error(`a process of the benchmark ${cause}:\n${this.#process.output}`));
  }
}

/** Serves the requests of a `MeteredProcess` in this process. A load passes the function that sends its waves. */
export function serveMeters(run?: (waves: number) => Promise<void>): void {
  let read = (): number => 0;
  const respond = async (request: Request): Promise<void> => {
    if (request.kind === 'start') read = meters[request.meter]();
    if (request.kind === 'run') await run?.(request.waves);
    process.send?.(request.kind === 'read' ? read() : 0);
  };
  process.on('message', (request: Request) => void respond(request));
  // An orderly exit lets `--cpu-prof` write its file.
  for (const event of ['SIGHUP', 'disconnect']) process.on(event, () => process.exit());
}
