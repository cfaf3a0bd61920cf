import { etcdserverpb, maintenanceMethods } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { freePorts } from '@tikv-client/simulator';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

interface MemberProcess {
  readonly endpoint: string;
  readonly args: readonly string[];
  child: ChildProcess | undefined;
}

/** Members of an etcd cluster that are killed and started again on their data. */
export class MemberProcesses {
  readonly #command: readonly string[];
  readonly #folder: string;
  readonly #members: readonly MemberProcess[];

  private constructor(command: readonly string[], folder: string, members: readonly MemberProcess[]) {
    this.#command = command;
    this.#folder = folder;
    this.#members = members;
  }

  /** Starts the members. `more` has additional flags. */
  static async start(
    command: readonly string[],
    size: number,
    more: Readonly<Record<string, string>> = {},
  ): Promise<MemberProcesses> {
    const folder = mkdtempSync(join(tmpdir(), 'etcd-kill-'));
    const ports = await freePorts(2 * size);
    const names = Array.from({ length: size }, (_, place) => `m${place}`);
    const peerUrl = (place: number): string => `http://127.0.0.1:${ports[size + place]}`;
    const cluster = names.map((name, place) => `${name}=${peerUrl(place)}`).join(',');
    const members = names.map((name, place): MemberProcess => {
      const endpoint = `127.0.0.1:${ports[place]}`;
      const flags = {
        name,
        'data-dir': join(folder, name),
        'listen-client-urls': `http://${endpoint}`,
        'advertise-client-urls': `http://${endpoint}`,
        'listen-peer-urls': peerUrl(place),
        'initial-advertise-peer-urls': peerUrl(place),
        'initial-cluster': cluster,
        ...more,
      };
      return { endpoint, args: Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`), child: undefined };
    });
    const started = new MemberProcesses(command, folder, members);
    await Promise.all(members.map((_, place) => started.startAgain(place)));
    return started;
  }

  get endpoints(): readonly string[] {
    return this.#members.map(({ endpoint }) => endpoint);
  }

  /** Returns the index of the member that reports itself as the leader. */
  async leader(): Promise<number | undefined> {
    const transport = createGrpcTransport();
    for (const [place, { endpoint }] of this.#members.entries()) {
      const channel = transport.open(endpoint);
      try {
        const deadline = systemClock.monotonic() + 1_000;
        const request = etcdserverpb.StatusRequest.fromPartial({});
        const { leader, header } = await callMethod(channel, maintenanceMethods.Status, request, { deadline });
        if (leader === header?.memberId) return place;
      } catch {
        // This member is down or busy, so try the next.
      } finally {
        channel.close();
      }
    }
    return undefined;
  }

  /** Returns the current and peak memory of a member's process, in bytes. It works only on Linux. */
  memory(place: number): { readonly now: number; readonly most: number } {
    const status = readFileSync(`/proc/${this.#members[place]?.child?.pid}/status`, 'utf8');
    const field = (name: string): number => Number(new RegExp(`${name}:\\s+(\\d+) kB`).exec(status)?.[1]) * 1_024;
    return { now: field('VmRSS'), most: field('VmHWM') };
  }

  async kill(place: number): Promise<void> {
    const member = this.#members[place]!;
    const { child } = member;
    member.child = undefined;
    if (child === undefined || child.exitCode !== null) return;
    const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()));
    child.kill('SIGKILL');
    await ended;
  }

  /** Restarts a member, and resolves when it reports that it serves clients. */
  startAgain(place: number): Promise<void> {
    const member = this.#members[place]!;
    const [program, ...first] = this.#command;
    const child = spawn(program!, [...first, ...member.args], { stdio: ['ignore', 'ignore', 'pipe'] });
    member.child = child;
    return new Promise((resolve, reject) => {
      let log = '';
      child.stderr.on('data', (chunk: Buffer) => {
        log += chunk.toString();
        if (log.includes('ready to serve client requests')) resolve();
        log = log.slice(-2_000);
      });
      child.once('exit', (code, signal) => {
        if (signal !== 'SIGKILL') reject(new Error(`a member ended with ${code ?? signal}: ${log}`));
      });
    });
  }

  async stop(): Promise<void> {
    await Promise.all(this.#members.map((_, place) => this.kill(place)));
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
