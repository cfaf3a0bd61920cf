import { runTikvCommand } from '@tikv-client/tikv-cli';
import type { RpcInterceptor } from 'tikv-client';
import type { Pairs } from './commit-log.js';
import { filesOf } from './disk-files.js';
import type { Host, Process } from './host.js';
import { between, seconds } from './run.js';
import type { Run } from './run.js';
import type { Site } from './site.js';

export const exitCodes = { ok: 0, failed: 1, notFound: 3, undetermined: 4, badDump: 6, interrupted: 130 } as const;

/** How often a command may fail after the faults have ended, for example on the locks of a killed process. */
export const maxFailuresWhenCalm = 3;

/** A command that is running. */
export interface Command {
  readonly process: Process;
  /** What it has printed so far. */
  stdout: string;
  stderr: string;
  /** Sends SIGINT. */
  interrupt(): void;
}

interface CommandOptions {
  readonly stdin?: string | undefined;
  /** Called after each write to stdout or to a file. The command waits for it, as for a slow reader or disk. */
  readonly onWrite?: ((command: Command, chunk: string) => Promise<void> | void) | undefined;
  /** Called with the timestamp of each transactional scan request. */
  readonly onScan?: ((timestamp: bigint) => void) | undefined;
  /** The exit codes that are right here, besides those that any fault can cause. */
  readonly mayExitWith?: readonly number[] | undefined;
}

export interface Exit {
  readonly process: Process;
  /** Undefined if the command was killed. */
  readonly code: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

const pipeChunkBytes = 2 ** 16;

/** Runs the real `tikv` command with `--json`, as a process of a host. */
export async function tikv(
  run: Run,
  host: Host,
  site: Site,
  args: readonly string[],
  { stdin = '', onWrite, onScan, mayExitWith = [] }: CommandOptions = {},
): Promise<Exit> {
  const { world, findings } = run;
  const startedMs = world.clock.monotonic();
  let command: Command | undefined;
  const code = await host.job(args[0]!, (process) => {
    const sigint = new AbortController();
    const interrupt = (): void => sigint.abort(new Error('interrupted'));
    process.signal.addEventListener('abort', interrupt);
    const running: Command = (command = { process, stdout: '', stderr: '', interrupt });
    const write = async (chunk: string | Uint8Array): Promise<void> => {
      await process.io();
      const text = Buffer.from(chunk).toString();
      running.stdout += text;
      await onWrite?.(running, text);
    };
    const intercept: RpcInterceptor['intercept'] = (call, next) => {
      if (call.command.name === 'KvScan') onScan?.((call.request as { readonly version: bigint }).version);
      return next(call);
    };
    const interceptors = [...(process.deps.interceptors ?? []), { name: 'scans', intercept }];
    return runTikvCommand([...args, '--json', '--url', site.url], {
      stdin: pipe(stdin, process),
      stdout: { write },
      stderr: { write: (chunk) => void (running.stderr += Buffer.from(chunk).toString()) },
      files: filesOf(process, async (bytes) => onWrite?.(running, Buffer.from(bytes).toString())),
      signal: sigint.signal,
      deps: site.withLog({ ...process.deps, interceptors }),
    });
  });
  const { process, stdout, stderr } = command!;
  const what = `tikv ${args.join(' ')} on ${site.name}`;
  const cause = code === exitCodes.ok ? '' : ` ${stderr.trim().split('\n').at(-1)}`;
  const tookMs = (world.clock.monotonic() - startedMs).toFixed(0);
  world.note(`${host.name} ${what}: ${code === undefined ? 'killed' : `exit ${code}${cause}`}, ${tookMs} ms`);
  world.countOperations();
  run.count(code === exitCodes.ok ? 'answered' : 'failed');
  const { ok, failed, undetermined, interrupted } = exitCodes;
  if (code !== undefined && ![ok, failed, undetermined, interrupted, ...mayExitWith].includes(code)) {
    findings.add('progress', `${what} exits with ${code}:${cause}`);
  }
  return { process, code, stdout, stderr };
}

/** Repeats a command until it succeeds. Throws if it keeps failing without faults. */
export async function untilDone(
  run: Run,
  host: Host,
  site: Site,
  argsOf: (attempt: number) => readonly string[],
  options?: CommandOptions,
): Promise<{ readonly stdout: string; readonly attempts: number }> {
  for (let attempt = 1, failuresWhenCalm = 0; ; attempt += 1) {
    const isCalm = run.calm.aborted;
    const { code, stdout, stderr } = await tikv(run, host, site, argsOf(attempt), options);
    if (code === exitCodes.ok) return { stdout, attempts: attempt };
    if (isCalm && ++failuresWhenCalm === maxFailuresWhenCalm) {
      throw new Error(`tikv ${argsOf(attempt).join(' ')} keeps failing after the faults: ${stderr}`);
    }
    await run.world.clock.sleep(between(host.random, 1, 20) * seconds);
  }
}

async function* pipe(text: string, process: Process): AsyncGenerator<Uint8Array, void> {
  for (let at = 0; at < text.length; at += pipeChunkBytes) {
    await process.io();
    yield Buffer.from(text.substring(at, at + pipeChunkBytes));
  }
}

/** Parses the complete lines of a command's output. */
export function linesOf<T>(output: string): T[] {
  const lines = output.split('\n');
  return lines.slice(0, -1).map((line) => JSON.parse(line) as T);
}

/** Parses the output of `tikv scan`. */
export function scannedPairs(output: string): Pairs {
  return new Map(linesOf<{ key: string; value: string }>(output).map(({ key, value }) => [key, value]));
}

/** Whether a command has failed because garbage collection had passed its timestamp. */
export function lostHistory({ code, stderr }: Exit): boolean {
  return code === exitCodes.failed && /"error":.*(?:garbage collection|safe point|ABORTED_BY_GC)/.test(stderr);
}
