import { fileURLToPath } from 'node:url';
import { Disconnections } from '../runner/disconnections.js';
import { launch } from '../runner/launch.js';
import type { ServerProcess } from '../runner/launch.js';

/** PEERS_SERVER names another server program to run the peers against, such as a development bundle. */
const cli =
  process.env['PEERS_SERVER'] ??
  fileURLToPath(new URL('../../../../packages/embedded-tikv/dist/cli/main.js', import.meta.url));

/** An embedded cluster in a separate process, controlled through its admin API. */
export class Cluster {
  readonly pd: readonly string[];
  readonly stores: readonly { readonly id: number; readonly addr: string; readonly status: string }[];
  readonly pid: number;
  readonly disconnections: Disconnections;
  readonly #process: ServerProcess;

  private constructor(server: ServerProcess, ready: Pick<Cluster, 'pd' | 'stores'>, disconnections: Disconnections) {
    this.#process = server;
    this.disconnections = disconnections;
    this.pid = server.child.pid!;
    this.pd = ready.pd;
    this.stores = ready.stores;
  }

  static async start(flags: readonly string[], command: readonly string[] = [process.execPath]): Promise<Cluster> {
    const server = launch([...command, cli, '--admin', ...flags], { readyLine: /^\{"pd":/ });
    const disconnections = new Disconnections();
    disconnections.follow(server.child.stderr!);
    return new Cluster(server, JSON.parse(await server.untilReady()) as Pick<Cluster, 'pd' | 'stores'>, disconnections);
  }

  async admin(action: string, body: Record<string, unknown>): Promise<unknown> {
    const response = await fetch(`http://${this.pd[0]}/embedded/v1/${action}`, {
      method: 'POST',
      body: JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${action}: ${response.status} ${text}`);
    return text === '' ? undefined : JSON.parse(text);
  }

  /** The current regions, with their boundaries in hex. */
  async regions(): Promise<unknown> {
    return (await fetch(`http://${this.pd[0]}/embedded/v1/regions`)).json();
  }

  stop(): Promise<void> {
    return this.#process.stop();
  }
}
