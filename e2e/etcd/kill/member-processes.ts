import { etcdserverpb, maintenanceMethods } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { freePorts, ServerProcess } from '@tikv-client/simulator';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

interface MemberProcess {
  readonly endpoint: string;
  readonly server: ServerProcess;
}

/** Members of an etcd cluster that are killed and started again on their data. */
export class MemberProcesses {
  readonly #folder: string;
  readonly #members: readonly MemberProcess[];

  private constructor(folder: string, members: readonly MemberProcess[]) {
    this.#folder = folder;
    this.#members = members;
  }

  /** Starts the members. `more` has additional flags. */
  static async start(
    [program, ...first]: readonly string[],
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
      const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
      const options = { detached: false, readyLine: /ready to serve client requests/ };
      return { endpoint, server: new ServerProcess({ command: [program!, ...first, ...args], ...options }) };
    });
    await Promise.all(members.map(({ server }) => server.untilReady()));
    return new MemberProcesses(folder, members);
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
    const status = readFileSync(`/proc/${this.#members[place]?.server.child.pid}/status`, 'utf8');
    const field = (name: string): number => Number(new RegExp(`${name}:\\s+(\\d+) kB`).exec(status)?.[1]) * 1_024;
    return { now: field('VmRSS'), most: field('VmHWM') };
  }

  kill(place: number): Promise<void> {
    return this.#members[place]!.server.kill();
  }

  /** Restarts a member, and resolves when it reports that it serves clients. */
  async startAgain(place: number): Promise<void> {
    const { server } = this.#members[place]!;
    server.start();
    await server.untilReady();
  }

  async stop(): Promise<void> {
    await Promise.all(this.#members.map((_, place) => this.kill(place)));
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
