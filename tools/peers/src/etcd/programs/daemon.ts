import { spawn } from 'node:child_process';
import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { end } from '../etcd-servers.js';

/** A program that runs until it is stopped. Its output goes to `NAME.log` in its folder. */
export class Daemon {
  readonly #process: ChildProcess;

  constructor(
    name: string,
    folder: string,
    command: readonly [string, ...string[]],
    options: Pick<SpawnOptions, 'uid' | 'gid' | 'env'> = {},
  ) {
    const [program, ...args] = command;
    this.#process = spawn(program, args, { ...options, cwd: folder, stdio: ['ignore', 'pipe', 'pipe'] });
    const log = createWriteStream(join(folder, `${name}.log`), { flags: 'a' });
    this.#process.stdout!.pipe(log, { end: false });
    this.#process.stderr!.pipe(log, { end: false });
    this.#process.once('error', (error) => log.write(`${error}\n`));
    this.#process.once('close', () => log.end());
  }

  get isRunning(): boolean {
    return this.#process.exitCode === null && this.#process.signalCode === null;
  }

  get exitCode(): number | null {
    return this.#process.exitCode;
  }

  /** Idempotent. */
  end(signal: NodeJS.Signals): Promise<void> {
    return this.#process.pid === undefined ? Promise.resolve() : end(this.#process, signal);
  }
}
