import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { end } from './etcd-servers.js';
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
  #server: ChildProcess | undefined;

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
    if (this.#server !== undefined) await end(this.#server, 'SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #serve(line: string): Promise<string> {
    if (this.#server !== undefined) await end(this.#server, 'SIGKILL');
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
function start(
  { command: [program, ...first] }: EtcdProgram,
  flags: readonly string[],
  cwd: string,
  env: NodeJS.ProcessEnv,
): ChildProcess {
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
  return spawn(program, [...first, ...own, ...flags], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
}

/** Resolves to `ready`, or to the exit code and the last logged error if the process exits. */
function beginning(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let log = '';
    const timer = setTimeout(() => child.kill('SIGKILL'), startMs);
    const settle = (answer: string): void => {
      clearTimeout(timer);
      resolve(answer);
    };
    const read = (chunk: Buffer): void => {
      log += chunk.toString();
      if (log.includes('serving client traffic')) settle('ready');
    };
    child.stdout?.on('data', read);
    child.stderr?.on('data', read);
    child.once('error', reject);
    child.once('close', (code) => settle(`exit ${code}: ${reasonIn(log)}`));
  });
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
