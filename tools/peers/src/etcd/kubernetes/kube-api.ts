import { readFileSync, writeFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { launch } from '../../runner/launch.js';
import type { ServerProcess } from '../../runner/launch.js';
import { installFromConda } from '../../runner/toolchains.js';
import { writeCertificates, writeTokenKeys } from '../certificates.js';
import { argumentsOf } from '../etcd-servers.js';

/** How long the API server may take to create its first objects and fill its caches. */
const startMs = 120_000;
const token = 'peers';

/** The Kubernetes release that the peer tests use. */
export const kubernetesVersion = '1.34.3';

/** Installs `kube-apiserver` and returns its path. */
export function installKubeApi(): string {
  const wanted = `kubernetes-server=${kubernetesVersion}`;
  return installFromConda(`kubernetes-${kubernetesVersion}`, wanted, 'kube-apiserver');
}

export interface Answer {
  readonly status: number;
  readonly body: unknown;
}

/** A Kubernetes API server that serves over TLS and stores its objects in etcd. */
export class KubeApi {
  readonly #process: ServerProcess;
  readonly #port: number;
  readonly #agent: Agent;

  private constructor(process: ServerProcess, port: number, authority: Buffer) {
    this.#process = process;
    this.#port = port;
    this.#agent = new Agent({ ca: authority, keepAlive: true });
  }

  /** Resolves when the API server is ready. Its certificates and keys are written to `folder`. */
  static async start(program: string, endpoints: readonly string[], folder: string): Promise<KubeApi> {
    await writeCertificates(folder);
    writeTokenKeys(folder);
    const path = (name: string): string => join(folder, name);
    writeFileSync(path('tokens.csv'), `${token},admin,admin,system:masters\n`);
    const [port = 0] = await freePorts(1);
    const flags = {
      'etcd-servers': endpoints.map((endpoint) => `http://${endpoint}`).join(),
      // The API server compacts etcd itself, by default only every five minutes.
      'etcd-compaction-interval': '3s',
      'bind-address': '127.0.0.1',
      'secure-port': port,
      'cert-dir': path('made'),
      'tls-cert-file': path('server.crt'),
      'tls-private-key-file': path('server.key'),
      'service-account-issuer': 'https://peers.example',
      'service-account-key-file': path('rsa.pub'),
      'service-account-signing-key-file': path('rsa.key'),
      'service-cluster-ip-range': '10.0.0.0/24',
      'token-auth-file': path('tokens.csv'),
      'authorization-mode': 'RBAC',
      'disable-admission-plugins': 'ServiceAccount',
    };
    const server = launch([program, ...argumentsOf(flags)]);
    const api = new KubeApi(server, port, readFileSync(path('ca.crt')));
    const deadline = Date.now() + startMs;
    while (!(await api.#isReady())) {
      if (!server.running || Date.now() > deadline) {
        await api.stop();
        throw new Error(`kube-apiserver does not serve: ${server.output.slice(-800)}`);
      }
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
    return api;
  }

  get isRunning(): boolean {
    return this.#process.running;
  }

  async call(method: string, path: string, body?: object): Promise<Answer> {
    const response = await this.#ask(method, path, body);
    const chunks: Buffer[] = [];
    for await (const chunk of response) chunks.push(chunk as Buffer);
    const text = Buffer.concat(chunks).toString();
    return { status: response.statusCode!, body: text.startsWith('{') ? JSON.parse(text) : text };
  }

  /** Yields the lines of a streaming response until it ends or its connection fails. */
  async *lines(path: string): AsyncGenerator<string> {
    let rest = '';
    try {
      for await (const chunk of await this.#ask('GET', path)) {
        const lines = (rest + String(chunk)).split('\n');
        rest = lines.pop()!;
        yield* lines;
      }
    } catch {
      // The connection has failed.
    }
  }

  async stop(): Promise<void> {
    this.#agent.destroy();
    await this.#process.kill();
  }

  #ask(method: string, path: string, body?: object): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
      const options = { host: '127.0.0.1', port: this.#port, method, path, headers, agent: this.#agent };
      const asked = request(options, resolve);
      asked.once('error', reject);
      asked.end(body === undefined ? undefined : JSON.stringify(body));
    });
  }

  async #isReady(): Promise<boolean> {
    return this.call('GET', '/readyz').then(
      ({ status }) => status === 200,
      () => false,
    );
  }
}
