import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { writeCertificates } from '../etcd/certificates.js';
import { launch } from '../runner/launch.js';
import type { ServerProcess } from '../runner/launch.js';
import { summary, verdictOf } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { outputOf } from '../runner/run-cases.js';
import { installNode, peersFolder, requireTool, unpackFromDebian } from '../runner/toolchains.js';
import { launchFrontEnds, launchRaft } from './production-servers.js';
import type { Member, Site } from './production-servers.js';
import { ProxyServer } from './proxy.js';
import type { ProxyKind } from './proxy.js';

const root = join(peersFolder, '../..');
const versions = { short: ['newest'], long: [20, 22, 24, 'newest'] } as const;
const timeoutMs = 180_000;

/**
 * Installs the packed packages. On each Node, it runs all three clients and both servers with mutual TLS, passwords,
 * host names and proxies, through a rolling restart. `PEERS_CASES` selects one of `versions`.
 */
export async function runProduction(length: 'short' | 'long'): Promise<PeerResult> {
  const named = process.env['PEERS_CASES'];
  const chosen = named === undefined ? versions[length] : versions.long.filter((one) => `${one}`.startsWith(named));
  const nodes = chosen.map(installNode);
  const names = nodes.map((node) => requireTool(node, ['--version']).trim());
  // A missing proxy is a skip here, and would be a failure later.
  for (const proxy of ['nginx', 'haproxy']) unpackFromDebian(proxy);
  const project = mkdtempSync(join(tmpdir(), 'peers-production-'));
  try {
    await install(project);
    const verdicts: Verdict[] = [];
    for (const [place, node] of nodes.entries()) {
      const folder = mkdtempSync(join(project, 'run-'));
      verdicts.push(verdictOf(`Node ${names[place]}`, await problemOn({ node, project, folder })));
    }
    return summary({ name: 'production', about: '' }, names.join(', '), verdicts);
  } finally {
    rmSync(project, { recursive: true, force: true });
  }
}

/** Packs and installs as the README says, but without building the type declarations first. */
async function install(project: string): Promise<void> {
  const packed = join(project, 'packed');
  mkdirSync(packed);
  const { packCommands } = (await import(pathToFileURL(join(root, 'tools/install/pack.mjs')).href)) as {
    readonly packCommands: (folder: string, names: string[]) => Record<string, [string, ...string[]]>;
  };
  const names = ['etcd-raft', 'etcd-tikv', 'etcd-client', 'embedded-tikv', 'etcd3'].map(
    (name) => `@tikv-client/${name}`,
  );
  for (const [program, ...args] of Object.values(packCommands(packed, names)))
    await outputOf(program, args, { cwd: root });
  writeFileSync(join(project, 'package.json'), '{ "private": true }');
  const flags = ['--prefer-offline', '--no-audit', '--no-fund'];
  await outputOf(process.execPath, [join(packed, 'install.mjs'), 'npm', ...flags], { cwd: project });
  await build({
    entryPoints: [join(root, 'e2e/install/production/application.ts')],
    outfile: join(project, 'application.mjs'),
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
  });
}

async function problemOn(site: Site): Promise<string | undefined> {
  await writeCertificates(site.folder, 'a server', ['localhost']);
  const run = new Run(site);
  try {
    await run.exercise();
    return undefined;
  } catch (error) {
    return `${String(error)}\n${run.lastLines()}`;
  } finally {
    await run.stop();
  }
}

/** The processes of one run. The application also hosts the TiKV cluster. */
class Run {
  readonly #site: Site;
  readonly #application: ServerProcess;
  readonly #members: Member[] = [];
  readonly #proxies: ProxyServer[] = [];
  /** Resolves when the application exits or the time is up. */
  readonly #over: Promise<string>;

  constructor(site: Site) {
    this.#site = site;
    const command = [site.node, join(site.project, 'application.mjs')];
    this.#application = launch(command, { cwd: site.folder, stdio: ['ignore', 'pipe', 'pipe', 'ipc'] });
    this.#over = once(this.#application.child, 'exit', { signal: AbortSignal.timeout(timeoutMs) }).then(
      ([code]) => `the application exited with ${code}`,
      () => 'timed out',
    );
  }

  async exercise(): Promise<void> {
    const raft = await launchRaft(this.#site);
    this.#members.push(...raft);
    const pd = (await this.#call('startTikv')) as string[];
    const frontEnds = await launchFrontEnds(this.#site, pd);
    this.#members.push(...frontEnds);
    await this.#step('starting', Promise.all(this.#members.map(({ process }) => process.untilReady())));

    const pdPorts = pd.map((address) => Number(address.split(':')[1]));
    await this.#call('loadTikv', await this.#proxy('haproxy-tcp', pdPorts));
    await this.#loadEtcd('nginx', raft);
    await this.#loadEtcd('haproxy', frontEnds);
    await this.#call('progress');
    for (const { process } of this.#members) {
      assert.ok(process.running, 'a server has exited');
      await this.#step('stopping a server', process.stopWith('SIGTERM'));
      process.start();
      await this.#step('restarting a server', process.untilReady());
      await this.#call('progress');
    }
    await this.#call('restartTikv');
    await this.#call('verify');
    assert.ok(
      this.#members.every(({ process }) => process.running),
      'a server has exited',
    );
    await this.#call('stopTikv');
    this.#application.child.disconnect();
    assert.equal(await this.#over, 'the application exited with 0');
  }

  lastLines(): string {
    return [this.#application.output, ...this.#members.map(({ process }) => process.output.slice(-400))].join('\n');
  }

  async stop(): Promise<void> {
    const processes = [this.#application, ...this.#members.map(({ process }) => process)];
    await Promise.all([...processes.map((one) => one.kill()), ...this.#proxies.map((proxy) => proxy.stop())]);
  }

  async #loadEtcd(kind: ProxyKind, members: readonly Member[]): Promise<void> {
    const ports = members.map(({ port }) => port);
    await this.#call('loadEtcd', await this.#proxy(kind, ports), ...ports.map((port) => `localhost:${port}`));
  }

  async #proxy(kind: ProxyKind, ports: readonly number[]): Promise<string> {
    const members = ports.map((port) => `127.0.0.1:${port}`);
    const proxy = await ProxyServer.start(kind, { members, certificates: this.#site.folder });
    this.#proxies.push(proxy);
    return `localhost:${proxy.port}`;
  }

  async #call(command: string, ...args: string[]): Promise<unknown> {
    const { child } = this.#application;
    child.send([command, ...args], () => {});
    return (await this.#step(command, once(child, 'message')))[0];
  }

  #step<T>(name: string, work: Promise<T>): Promise<T> {
    return Promise.race([work, this.#over.then((why) => Promise.reject(new Error(`${name}: ${why}`)))]);
  }
}
