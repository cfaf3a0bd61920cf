import { spawn } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { launch } from '../runner/launch.js';
import type { ServerProcess } from '../runner/launch.js';
import type { EtcdProgram } from './etcd-servers.js';
import { withoutOwn } from './etcdctl.js';

/** A server that has neither started serving nor exited after this long is stopped. */
const startMs = 60_000;
const stepSeconds = 60;

/**
 * The environment of one scenario: a folder with certificates and keys, in which shell commands run, and one server at
 * a time, which clients reach at `$URL`.
 */
export class ServerScene {
  readonly #program: EtcdProgram;
  readonly #folder: string;
  readonly #environment: NodeJS.ProcessEnv;
  #server: ServerProcess | undefined;

  private constructor(program: EtcdProgram, folder: string, environment: NodeJS.ProcessEnv) {
    this.#program = program;
    this.#folder = folder;
    this.#environment = environment;
  }

  /**
   * @param files Copied into the folder.
   * @param tools Folder of etcdctl.
   */
  static async open(program: EtcdProgram, files: string, tools: string): Promise<ServerScene> {
    const folder = mkdtempSync(join(tmpdir(), 'peers-flags-'));
    cpSync(files, folder, { recursive: true });
    const [port = 0, peerPort = 0] = await freePorts(2);
    const url = `https://127.0.0.1:${port}`;
    return new ServerScene(program, folder, {
      ...process.env,
      PATH: `${tools}${delimiter}${process.env['PATH']}`,
      URL: url,
      PLAIN: url.replace('https', 'http'),
      PEER_PORT: String(peerPort),
      ETCDCTL_ENDPOINTS: url,
      ETCDCTL_CACERT: 'ca.crt',
    });
  }

  /** Runs a line and returns its output without cluster-specific values. `serve FLAGS` replaces the running server. */
  async run(line: string): Promise<string> {
    const answer = line.startsWith('serve')
      ? await this.#serve(line)
      : await shell(line, this.#folder, this.#environment);
    return withoutOwn(withoutBlanks(answer).replaceAll(this.#folder, '$DIR'));
  }

  async close(): Promise<void> {
    await this.#server?.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #serve(line: string): Promise<string> {
    await this.#server?.kill();
    const flags = wordsOf(line, this.#environment);
    this.#server = start(this.#program, flags, this.#folder, this.#environment);
    return beginning(this.#server);
  }
}

/** Go's protobuf library varies the spaces in its JSON between builds. */
function withoutBlanks(text: string): string {
  return text.replaceAll(/([,:]) (?=["{[])/g, '$1');
}

/** Splits a line into flags and substitutes variables. Quotes preserve spaces. */
function wordsOf(line: string, environment: Readonly<Record<string, string | undefined>>): string[] {
  const filled = line.replaceAll(/\$([A-Z_]+)/g, (_, name: string) => environment[name] ?? '');
  return [...filled.matchAll(/(?:'[^']*'|[^\s'])+/g)].slice(1).map(([word]) => word.replaceAll("'", ''));
}

/** Starts one member. The last occurrence of a flag wins, so a scenario can override any flag. */
function start({ command }: EtcdProgram, flags: readonly string[], cwd: string, env: NodeJS.ProcessEnv): ServerProcess {
  const { URL: url, PEER_PORT: peerPort } = env;
  const own = [
    '--name=one',
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    `--listen-peer-urls=http://127.0.0.1:${peerPort}`,
    `--initial-advertise-peer-urls=http://127.0.0.1:${peerPort}`,
    `--initial-cluster=one=http://127.0.0.1:${peerPort}`,
    '--bcrypt-cost=4',
  ];
  return launch([...command, ...own, ...flags], { cwd, env, readyLine: /serving client traffic/ });
}

/** Resolves to `ready`, or to the exit code and the last logged error if the process exits. */
async function beginning(server: ServerProcess): Promise<string> {
  const { child } = server;
  // `server.output` is too short for the usage, which follows the reason.
  let log = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk: Buffer) => (log += chunk.toString()));
  const limit = setTimeout(() => void server.kill(), startMs);
  try {
    await server.untilReady();
    return 'ready';
  } catch (error) {
    if (child.pid === undefined) throw error;
    return `exit ${child.exitCode}: ${reasonIn(log)}`;
  } finally {
    clearTimeout(limit);
  }
}

/** An invalid flag is reported in plain text before the usage. All other errors are in the log. */
function reasonIn(log: string): string {
  const lines = log.split('\n');
  const lastError = lines.findLast((line) => line.startsWith('{') && line.includes('"error":"'));
  if (lastError === undefined) return lines[0] ?? '';
  return (JSON.parse(lastError) as { readonly error: string }).error;
}

function shell(line: string, cwd: string, env: NodeJS.ProcessEnv): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = spawn('timeout', [`${stepSeconds}`, 'sh', '-c', `(${line}) 2>&1`], {
      cwd,
      env,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const output: Buffer[] = [];
    child.stdout.on('data', (chunk: Buffer) => output.push(chunk));
    child.once('error', reject);
    child.once('close', (code) => resolve(`${Buffer.concat(output).toString()}exit ${code}`));
  });
}
