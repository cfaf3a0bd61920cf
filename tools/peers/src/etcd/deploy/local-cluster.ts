import assert from 'node:assert/strict';
import { once } from 'node:events';
import { chownSync, copyFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import type { Agent } from 'node:https';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { freePorts } from '@tikv-client/simulator';
import { eventually } from '../../runner/eventually.js';
import { launchDaemon } from '../../runner/launch.js';
import type { ServerProcess } from '../../runner/launch.js';
import { writeCertificates } from '../certificates.js';
import { commandOf } from '../our-program.js';
import type { Deployment, Environment, Probe } from './deploy-files.js';

/** The client, peer and metrics ports of the deployment files. */
export const ports = { client: 2379, peer: 2380, metrics: 2381 };

/** How to start a server. The default is the build of this checkout. */
export interface Program {
  readonly command: readonly [string, ...string[]];
  /** Variables that the deployment may override. */
  readonly env?: Environment;
  /** The user and group to run as. */
  readonly id?: number | undefined;
}

/** The servers of a deployment as local processes. Their addresses become loopback ports, and their paths move into a folder. */
export class LocalCluster {
  readonly deployment: Deployment;
  readonly #folder: string;
  readonly #program: Program;
  readonly #addresses: ReadonlyMap<string, string>;
  readonly #servers = new Map<number, ServerProcess>();

  private constructor(deployment: Deployment, folder: string, program: Program, addresses: Map<string, string>) {
    this.deployment = deployment;
    this.#folder = folder;
    this.#program = program;
    this.#addresses = addresses;
  }

  /** Creates `folder` with the certificates and volumes, and starts nothing. */
  static async prepare(
    deployment: Deployment,
    folder: string,
    program: Program = { command: commandOf(deployment.server) },
  ): Promise<LocalCluster> {
    const { members, server, tlsFolder, writable } = deployment;
    mkdirSync(folder);
    await writeCertificates(
      folder,
      server,
      members.map(({ host }) => host),
    );
    const addresses = new Map<string, string>();
    for (const { host } of members) {
      for (const port of Object.values(ports))
        addresses.set(`${host}:${port}`, `127.0.0.1:${(await freePorts(1)).join()}`);
      for (const path of [tlsFolder, ...writable]) {
        mkdirSync(join(folder, host, path), { recursive: true });
        if (program.id !== undefined && path !== tlsFolder) chownSync(join(folder, host, path), program.id, program.id);
      }
      for (const [from, to] of Object.entries({ 'ca.crt': 'ca.crt', 'server.crt': 'tls.crt', 'server.key': 'tls.key' }))
        copyFileSync(join(folder, from), join(folder, host, tlsFolder, to));
    }
    return new LocalCluster(deployment, folder, program, addresses);
  }

  /** The indexes of the members. */
  get members(): number[] {
    return [...this.deployment.members.keys()];
  }

  /** The loopback address that replaces a member's port. */
  address(member: number, port: number): string {
    return this.#addressOf(this.#host(member), port);
  }

  /** The local path that replaces a path on a member's machine. */
  path(member: number, path: string): string {
    return this.#localize(member, path);
  }

  /** A member's variables, with local addresses and paths. */
  environment(member: number): Environment {
    const variables = Object.entries(this.deployment.members[member]!.env);
    return Object.fromEntries(variables.map(([name, value]) => [name, this.#localize(member, value)]));
  }

  /** Starts a member unless it is running. */
  start(member: number, overrides: Environment = {}): void {
    if (this.isRunning(member)) return;
    const { command, env: inherited, id } = this.#program;
    const daemon = launchDaemon(
      this.#host(member),
      this.#folder,
      [...command, ...this.deployment.args.map((argument) => this.#localize(member, argument))],
      { env: { ...inherited, ...this.environment(member), ...overrides }, uid: id, gid: id },
    );
    this.#servers.set(member, daemon);
  }

  /** Whether the member's process has been started and has not exited. */
  isRunning(member: number): boolean {
    return this.#servers.get(member)?.running === true;
  }

  /** The exit code of a member, or `null` if it has none. */
  exitCode(member: number): number | null {
    return this.#servers.get(member)?.child.exitCode ?? null;
  }

  /** Everything that the member has logged, in all its runs. */
  log(member: number): string {
    const file = join(this.#folder, `${this.#host(member)}.log`);
    return existsSync(file) ? readFileSync(file, 'utf8') : '';
  }

  /** Whether the kubelet would count the probe as a success. */
  async passes(member: number, { path, port, timeoutMs }: Probe): Promise<boolean> {
    const url = `http://${this.address(member, port)}${path}`;
    const response = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) }).catch(() => undefined);
    await response?.body?.cancel();
    return response?.ok === true;
  }

  /** Waits until the probe succeeds, and fails at once if the member has exited. */
  async untilPasses(member: number, probe: Probe): Promise<void> {
    await eventually(probe.path, async () => !this.isRunning(member) || this.passes(member, probe));
    assert.ok(this.isRunning(member), `the server exited: ${this.log(member).slice(-600)}`);
  }

  /** Posts to the JSON gateway over TLS. A `certificate` of `null` presents none. Without an `agent`, it opens a new connection. */
  async post(
    member: number,
    path: string,
    body: object,
    {
      port = ports.client,
      certificate = 'root',
      agent,
    }: { port?: number; certificate?: string | null; agent?: Agent } = {},
  ): Promise<string> {
    const read = (name: string): Buffer => readFileSync(join(this.#folder, name));
    const identity = certificate === null ? {} : { cert: read(`${certificate}.crt`), key: read(`${certificate}.key`) };
    const options = { method: 'POST', agent: agent ?? false, ca: read('ca.crt'), signal: AbortSignal.timeout(30_000) };
    const call = request(`https://${this.address(member, port)}${path}`, { ...options, ...identity });
    const [response] = (await once(call.end(JSON.stringify(body)), 'response')) as [IncomingMessage];
    const content = await text(response);
    assert.equal(response.statusCode, 200, content);
    return content;
  }

  /** Sends the signal to the members, by default to all, and waits until they have exited. */
  async stop(signal: NodeJS.Signals, members = this.members): Promise<void> {
    await Promise.all(members.map(async (member) => this.#servers.get(member)?.stopWith(signal)));
  }

  #host(member: number): string {
    return this.deployment.members[member]!.host;
  }

  #addressOf(host: string, port: number | string): string {
    return this.#addresses.get(`${host}:${port}`) ?? assert.fail(`${host}:${port} is not an address of a member`);
  }

  #localize(member: number, value: string): string {
    const own = this.#host(member);
    if (value.startsWith('/')) {
      const { tlsFolder, writable } = this.deployment;
      const isMounted = dirname(value) === tlsFolder || writable.some((path) => `${value}/`.startsWith(`${path}/`));
      assert.ok(isMounted, `${value} is not on a volume`);
      return join(this.#folder, own, value);
    }
    return value.replaceAll(/(?<=:\/\/)([^:,]+):(\d+)/g, (_, host: string, port: string) =>
      this.#addressOf(host === '0.0.0.0' ? own : host, port),
    );
  }
}
