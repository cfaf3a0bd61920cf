import { spawn, spawnSync } from 'node:child_process';
import { cpus } from 'node:os';
import { fileURLToPath } from 'node:url';
import { launch } from '../../../peers/src/runner/launch.js';

/** The root of this checkout. */
export const root = fileURLToPath(new URL('../../../..', import.meta.url));
const benchFolder = fileURLToPath(new URL('../..', import.meta.url));
const canPin = cpus().length > 1 && spawnSync('taskset', ['--version']).status === 0;

/** Describes whether clients and servers are pinned to separate cores. */
export function pinning(): string {
  return canPin ? 'clients on core 0, servers on core 1' : 'processes are not pinned (needs two cores and taskset)';
}

/** A server process. Its first line of output has its address. */
export interface Server {
  readonly firstLine: string;
  readonly pid: number | undefined;
  stop(): Promise<void>;
}

/** Starts a server on the servers' core, and waits for its first line. */
export async function startPinned(command: readonly string[]): Promise<Server> {
  const server = launch(pinned(command, 1), { cwd: benchFolder, stdio: ['ignore', 'pipe', 'inherit'], readyLine: /^/ });
  return { firstLine: await server.untilReady(), pid: server.child.pid, stop: () => server.stop() };
}

/**
 * Runs a client until it exits, and parses its last line of JSON. The client measures the server's CPU time along with
 * its own.
 */
export async function runClient<T>(
  server: Pick<Server, 'pid'>,
  command: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): Promise<T> {
  const [program, ...args] = pinned(command, 0);
  const child = spawn(program as string, args, {
    cwd: benchFolder,
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, ...environment, BENCH_SERVER_PID: String(server.pid) },
  });
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => {
    output += chunk.toString();
  });
  const code = await new Promise<number | null>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', resolve);
  });
  if (code !== 0) throw new Error(`${command.join(' ')} exited with ${code}`);
  // The Go client also writes its log to this stream.
  const result = output.split('\n').findLast((line) => line.startsWith('{'));
  if (result === undefined) throw new Error(`${command.join(' ')} printed no result`);
  return JSON.parse(result) as T;
}

/** The command line of a program in `load/`. It runs from source, with workspace packages from their builds. */
export function script(name: string, ...args: readonly (string | number)[]): string[] {
  return [process.execPath, '--import', 'tsx', `src/load/${name}.ts`, ...args.map(String)];
}

/** Pins a command to one core, if pinning is available. */
export function pinned(command: readonly string[], core: number): readonly string[] {
  return canPin ? ['taskset', '-c', String(core), ...command] : command;
}
