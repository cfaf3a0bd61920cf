import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import type { EmbeddedCluster, EmbeddedClusterOptions } from '@tikv-client/embedded-tikv';
import { runTikvCommand } from '@tikv-client/tikv-cli';
import type { CommandIo } from '@tikv-client/tikv-cli';
import { createTikvClient } from 'tikv-client';
import type { RpcInterceptor, TikvClient, TikvClientDeps } from 'tikv-client';
import { expect, onTestFinished } from 'vitest';

export interface Result {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly bytes: Buffer;
}

export interface RunOptions extends Pick<CommandIo, 'signal' | 'deps'> {
  readonly stdin?: string | Uint8Array | AsyncGenerator<Uint8Array>;
  readonly isTerminal?: boolean;
  /** Called before a chunk is recorded. It may wait or throw. */
  readonly onStdout?: (chunk: string) => Promise<void> | void;
  readonly onStderr?: (chunk: string) => void;
}

/** Runs the `tikv` command. If `args` is a string, it is split at spaces. */
export type Tikv = (args: string | readonly string[], options?: RunOptions) => Promise<Result>;

/** Returns a function that runs the command in process, with `TIKV_URL` set. */
export function commandFor(url: string): Tikv {
  return async (args, { stdin = '', isTerminal, onStdout, onStderr, ...rest } = {}) => {
    const chunks: Buffer[] = [];
    let stderr = '';
    const code = await runTikvCommand(typeof args === 'string' ? args.split(' ') : args, {
      ...rest,
      env: { TIKV_URL: url },
      stdin: typeof stdin === 'object' && 'next' in stdin ? stdin : Readable.from([Buffer.from(stdin)]),
      stdout: {
        isTerminal,
        async write(chunk) {
          await onStdout?.(Buffer.from(chunk).toString());
          chunks.push(Buffer.from(chunk));
        },
      },
      stderr: {
        isTerminal,
        write(chunk) {
          stderr += String(chunk);
          onStderr?.(String(chunk));
        },
      },
    });
    const bytes = Buffer.concat(chunks);
    return { code, stdout: bytes.toString(), stderr, bytes };
  };
}

export interface Setup {
  readonly cluster: EmbeddedCluster;
  readonly client: TikvClient;
  readonly url: string;
  readonly tikv: Tikv;
}

/** Starts a cluster for the current test, which fails if a request would have crashed a real store. */
export async function setUp(options: EmbeddedClusterOptions = {}): Promise<Setup> {
  const cluster = await createEmbeddedCluster({ stores: 1, cdcResolvedTsIntervalMs: 20, ...options });
  const url = `tikv://${cluster.pdEndpoints.join(',')}`;
  const client = await createTikvClient(url);
  onTestFinished(async () => {
    const violations = cluster.violations();
    await client.close();
    await cluster.close();
    expect(violations).toEqual([]);
  });
  return { cluster, client, url, tikv: commandFor(url) };
}

/** A path in a folder that is removed when the test finishes. */
export function scratchFile(): string {
  const folder = mkdtempSync(join(tmpdir(), 'tikv-cli-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return join(folder, 'data.dump');
}

/** Writes `count` numbered keys in one transaction. */
export async function fill(client: TikvClient, prefix: string, count: number, value = 'v'): Promise<void> {
  await client.runTransaction((txn) => {
    for (let n = 0; n < count; n += 1) txn.put(prefix + String(n).padStart(5, '0'), `${value}${n}`);
    return Promise.resolve();
  });
  await client.txn.backgroundIdle();
}

export function jsonLines(text: string): Record<string, unknown>[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Record<string, unknown>);
}

/** Client dependencies that run `action` once, after the nth RPC named `command` has been served. */
export function afterRequest(command: string, nth: number, action: () => unknown): TikvClientDeps {
  let seen = 0;
  const interceptor: RpcInterceptor = {
    name: 'afterRequest',
    async intercept(call, next) {
      const response = await next(call);
      if (call.command.name === command && (seen += 1) === nth) await action();
      return response;
    },
  };
  return { interceptors: [interceptor] };
}

/** Options that interrupt the `tikv` command after the nth RPC named `command` has been served. */
export function interruptedAfter(command: string, nth: number): RunOptions {
  const interruption = new AbortController();
  return { signal: interruption.signal, deps: afterRequest(command, nth, () => interruption.abort()) };
}

export function brokenPipe(): never {
  throw Object.assign(new Error('write EPIPE'), { code: 'EPIPE' });
}
