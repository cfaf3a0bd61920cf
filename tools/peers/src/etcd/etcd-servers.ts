import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { Disconnections } from '../runner/disconnections.js';
import { launch } from '../runner/launch.js';
import type { ServerProcess } from '../runner/launch.js';
import { writeCertificates } from './certificates.js';

/** The command that starts an etcd-compatible server. Flags are appended to it. */
export interface EtcdProgram {
  readonly name: string;
  readonly command: readonly [string, ...string[]];
  /** Starts the storage of a server that keeps no data itself. */
  readonly startStorage?: () => Promise<Storage>;
}

/** The storage that all members share. */
interface Storage {
  /** The flags that point a member at the storage. They replace `data-dir` and `initial-cluster`. */
  readonly flags: EtcdFlags;
  stop(): Promise<void>;
}

/** Flag values, by name without the dashes. */
export type EtcdFlags = Readonly<Record<string, string>>;

/** What etcd and our servers log when they serve clients. */
export const readyLine = /ready to serve client requests/;

interface Member {
  readonly endpoint: string;
  /** The same member's TLS endpoint. */
  readonly secureEndpoint: string;
  flags: EtcdFlags;
  process: ServerProcess;
}

/** The members of one cluster. Each is a process that is started with etcd's usual flags. */
export class EtcdServers {
  #program: EtcdProgram;
  readonly #members: Member[] = [];
  readonly #folder: string;
  readonly #storage: Storage | undefined;
  readonly disconnections = new Disconnections();

  private constructor(program: EtcdProgram, folder: string, storage: Storage | undefined) {
    this.#program = program;
    this.#storage = storage;
    this.#folder = folder;
  }

  get endpoints(): readonly string[] {
    return this.#members.map(({ endpoint }) => endpoint);
  }

  /** Returns a member's base URL for TLS, and the CA to trust. */
  secure(endpoint: string): { readonly url: string; readonly authority: string } {
    const { secureEndpoint } = this.#members.find((member) => member.endpoint === endpoint)!;
    return { url: `https://${secureEndpoint}`, authority: join(this.#folder, 'ca.crt') };
  }

  /** The members' process ids. */
  get pids(): readonly number[] {
    return this.#members.flatMap((member) => member.process.child.pid ?? []);
  }

  /**
   * Resolves when every member has logged that it serves clients. With `mutualTls`, peers use TLS, and both they and the
   * clients of the TLS endpoints must present a certificate.
   */
  static async start(program: EtcdProgram, size: number, { mutualTls = false } = {}): Promise<EtcdServers> {
    const folder = mkdtempSync(join(tmpdir(), 'peers-etcd-'));
    await writeCertificates(folder);
    const ports = await freePorts(3 * size);
    const peerUrl = (place: number): string => `${mutualTls ? 'https' : 'http'}://127.0.0.1:${ports[size + place]}`;
    const cluster = Array.from({ length: size }, (_, place) => `m${place}=${peerUrl(place)}`).join(',');
    const storage = await program.startStorage?.();
    const servers = new EtcdServers(program, folder, storage);
    for (let place = 0; place < size; place += 1) {
      const endpoint = `127.0.0.1:${ports[place]}`;
      const secureEndpoint = `127.0.0.1:${ports[2 * size + place]}`;
      const flags = {
        name: `m${place}`,
        ...(storage?.flags ?? { 'data-dir': join(folder, `m${place}`), 'initial-cluster': cluster }),
        'listen-client-urls': `http://${endpoint},https://${secureEndpoint}`,
        'cert-file': join(folder, 'server.crt'),
        'key-file': join(folder, 'server.key'),
        'advertise-client-urls': `http://${endpoint}`,
        'listen-peer-urls': peerUrl(place),
        'initial-advertise-peer-urls': peerUrl(place),
        'bcrypt-cost': '4',
        'watch-progress-notify-interval': '1s',
        ...(mutualTls && mutualTlsFlags(folder)),
      };
      servers.#members.push({ endpoint, secureEndpoint, flags, process: servers.#spawn(flags) });
    }
    try {
      await servers.#untilReady();
      return servers;
    } catch (error) {
      await servers.stop();
      throw error;
    }
  }

  /**
   * Stops all members, the member at the endpoint `last` after the others, and starts `program` in their place.
   * `takeOver` converts the members' data in between, and returns their new flags.
   */
  async replace(
    program: EtcdProgram,
    last: string,
    takeOver: (members: readonly EtcdFlags[], last: EtcdFlags) => Promise<readonly EtcdFlags[]>,
  ): Promise<void> {
    const lastMember = this.#members.find(({ endpoint }) => endpoint === last)!;
    const others = this.#members.filter((member) => member !== lastMember);
    await Promise.all(others.map((member) => member.process.stopWith('SIGTERM')));
    await lastMember.process.stopWith('SIGTERM');
    const flags = await takeOver(
      this.#members.map((member) => member.flags),
      lastMember.flags,
    );
    this.#program = program;
    for (const [place, member] of this.#members.entries()) {
      member.flags = flags[place]!;
      member.process = this.#spawn(member.flags);
    }
    await this.#untilReady();
  }

  /** Kills a member with SIGKILL. */
  async kill(endpoint: string): Promise<void> {
    const place = this.#members.findIndex((member) => member.endpoint === endpoint);
    const [member] = this.#members.splice(place, 1);
    await member?.process.kill();
  }

  /** Stops a member, by default with SIGKILL, and restarts it on its data. */
  async restart(endpoint: string, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const member = this.#members.find((other) => other.endpoint === endpoint)!;
    await member.process.stopWith(signal);
    member.process = this.#spawn(member.flags);
    await member.process.untilReady();
  }

  async stop(): Promise<void> {
    await Promise.all(this.#members.map((member) => member.process.kill()));
    await this.#storage?.stop();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #spawn(flags: EtcdFlags): ServerProcess {
    const server = launch([...this.#program.command, ...argumentsOf(flags)], { readyLine });
    this.disconnections.follow(server.child.stderr!, false);
    return server;
  }

  async #untilReady(): Promise<void> {
    await Promise.all(this.#members.map((member) => member.process.untilReady()));
    await Promise.all(this.#members.map(({ endpoint }) => untilVersionKnown(endpoint)));
  }
}

/** The flags that require certificates of clients and peers. `folder` is that of `writeCertificates`. */
export function mutualTlsFlags(folder: string): EtcdFlags {
  return {
    'client-cert-auth': 'true',
    'trusted-ca-file': join(folder, 'ca.crt'),
    'peer-client-cert-auth': 'true',
    'peer-trusted-ca-file': join(folder, 'ca.crt'),
    'peer-cert-file': join(folder, 'server.crt'),
    'peer-key-file': join(folder, 'server.key'),
  };
}

export function argumentsOf(flags: Readonly<Record<string, string | number>>): string[] {
  return Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
}

/** Waits for the storage version, which appears in responses. etcd sets it shortly after it starts serving. */
async function untilVersionKnown(endpoint: string): Promise<void> {
  for (let attempt = 0; attempt < 200; attempt += 1) {
    const { storage } = (await (await fetch(`http://${endpoint}/version`)).json()) as { readonly storage: string };
    if (storage !== 'unknown') return;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error(`${endpoint} does not report its storage version`);
}
