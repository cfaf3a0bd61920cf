import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { eventually } from '../runner/eventually.js';
import { launch } from '../runner/launch.js';
import type { ServerProcess } from '../runner/launch.js';
import { buildEtcd, unpackFromDebian } from '../runner/toolchains.js';
import { haproxyConfig, nginxConfig } from './proxy-configs.js';
import type { Route } from './proxy-configs.js';

interface ProxyProgram {
  /** Installs the program if needed. The command runs in a folder that has the file `config`. */
  command(route: Route): string[];
  config?(route: Route): string;
  /** The signal that reloads it without closing busy connections. */
  readonly reloadSignal?: NodeJS.Signals;
}

const haproxy = (): string[] => [...unpackFromDebian('haproxy'), '-W', '-db', '-f', 'config'];

const programs = {
  'grpc-proxy': {
    command: ({ listen, members }) => [
      buildEtcd().etcd,
      'grpc-proxy',
      'start',
      `--endpoints=${members.join()}`,
      `--listen-addr=${listen}`,
      `--advertise-client-url=${listen}`,
    ],
  },
  nginx: {
    command: () => [...unpackFromDebian('nginx'), '-e', 'stderr', '-p', '.', '-c', 'config'],
    config: nginxConfig,
    reloadSignal: 'SIGHUP',
  },
  haproxy: { command: haproxy, config: (route) => haproxyConfig(route, 'http'), reloadSignal: 'SIGUSR2' },
  'haproxy-tcp': { command: haproxy, config: (route) => haproxyConfig(route, 'tcp') },
} satisfies Record<string, ProxyProgram>;

export type ProxyKind = keyof typeof programs;
export const proxyKinds = Object.keys(programs) as ProxyKind[];

/** A real proxy on a free port of the loopback interface. */
export class ProxyServer {
  readonly kind: ProxyKind;
  readonly port: number;
  readonly #program: ProxyProgram;
  readonly #folder: string;
  readonly #process: ServerProcess;

  private constructor(kind: ProxyKind, port: number, target: Omit<Route, 'listen'>) {
    this.kind = kind;
    this.port = port;
    this.#program = programs[kind];
    const route = { ...target, listen: this.address };
    const command = this.#program.command(route);
    this.#folder = mkdtempSync(join(tmpdir(), 'peers-proxy-'));
    writeFileSync(join(this.#folder, 'config'), this.#program.config?.(route) ?? '');
    this.#process = launch(command, { cwd: this.#folder });
  }

  static async start(kind: ProxyKind, target: Omit<Route, 'listen'>): Promise<ProxyServer> {
    const proxy = new ProxyServer(kind, (await freePorts(1))[0]!, target);
    await proxy.#untilListening().catch(async (error: unknown) => {
      await proxy.stop();
      throw error;
    });
    return proxy;
  }

  get address(): string {
    return `127.0.0.1:${this.port}`;
  }

  get canReload(): boolean {
    return this.#program.reloadSignal !== undefined;
  }

  reload(): void {
    this.#process.child.kill(this.#program.reloadSignal);
  }

  async restart(): Promise<void> {
    await this.#process.stop();
    this.#process.start();
    await this.#untilListening();
  }

  async stop(): Promise<void> {
    await this.#process.stop();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #untilListening(): Promise<void> {
    await eventually(`${this.kind} listens`, async () => {
      if (!this.#process.running) return true;
      const socket = connect(this.port, '127.0.0.1');
      await once(socket, 'connect');
      socket.destroy();
      return true;
    });
    if (!this.#process.running) throw new Error(`${this.kind} exited: ${this.#process.output}`);
  }
}
