import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { MeteredProcess } from '../../measure/metered-process.js';
import { root, script } from '../../measure/processes.js';
import type { WavePlan } from '../../measure/wave-plan.js';
import { pdOf, startCluster } from '../cluster.js';
import type { Row } from './rows.js';

/** The processes of one build. The end that is not measured runs this checkout's packages. */
export interface Side {
  readonly load: MeteredProcess;
  readonly measured: readonly MeteredProcess[];
}

/** Owns the processes and the data of one round. */
export class RoundSetup {
  readonly #folder = mkdtempSync(join(tmpdir(), 'bench-per-call-'));
  readonly #started: { stop(): Promise<void> }[] = [];

  /** Starts a side for each checkout. Measured clients share one server, and measured servers each have a load. */
  async start({ client, call, fill, members = 1 }: Row, trees: readonly string[], inFlight: number): Promise<Side[]> {
    const startLoad = (tree: string, side: number, endpoints: readonly string[]): Promise<MeteredProcess> => {
      const plan: WavePlan = { client, call, endpoints, inFlight, side, sides: trees.length };
      return this.#launch(tree, script('waves', JSON.stringify(plan)), 0);
    };
    const ports = [...(await freePorts(2 * members * trees.length))];
    const addresses = (): string[] => ports.splice(0, members).map((port) => `127.0.0.1:${port}`);
    if (client === 'grpc') {
      const own = trees.map(addresses);
      const clusters = await Promise.all(trees.map((tree, side) => this.#startMembers(tree, own[side]!, addresses())));
      return Promise.all(
        clusters.map(async (measured, side) => ({ measured, load: await startLoad(root, side, own[side]!) })),
      );
    }
    const shared = client === 'tikv' ? await this.#startTikv() : addresses();
    if (client === 'etcd') await this.#startMembers(root, shared, addresses());
    await fill?.(shared);
    const loads = await Promise.all(trees.map((tree, side) => startLoad(tree, side, shared)));
    return loads.map((load) => ({ load, measured: [load] }));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#started.map((started) => started.stop()));
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #startTikv(): Promise<string[]> {
    const cluster = await startCluster(4, 1);
    this.#started.push(cluster);
    return pdOf(cluster);
  }

  #startMembers(tree: string, endpoints: readonly string[], peers: readonly string[]): Promise<MeteredProcess[]> {
    const started = endpoints.map((endpoint, member) => {
      const flags = [
        `--name=m${member}`,
        `--data-dir=${mkdtempSync(join(this.#folder, 'member-'))}`,
        '--engine=memory',
        `--listen-client-urls=http://${endpoint}`,
        `--advertise-client-urls=http://${endpoint}`,
        `--listen-peer-urls=http://${peers[member]}`,
        `--initial-advertise-peer-urls=http://${peers[member]}`,
        `--initial-cluster=${peers.map((peer, index) => `m${index}=http://${peer}`).join()}`,
      ];
      return this.#launch(tree, script('metered-member', ...flags), 1);
    });
    return Promise.all(started);
  }

  async #launch(tree: string, command: readonly string[], core: number): Promise<MeteredProcess> {
    const launched = new MeteredProcess(tree, command, core);
    this.#started.push(launched);
    await launched.untilReady();
    return launched;
  }
}
