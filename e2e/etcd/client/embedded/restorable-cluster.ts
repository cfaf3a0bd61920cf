import { EtcdMember } from '@tikv-client/etcd-raft';
import { bumpRevision } from '@tikv-client/etcd-server/internal/snapshot';
import type { InitialCluster } from '@tikv-client/raft-node';
import { restoreMember } from '@tikv-client/raft-node/internal';
import { MemoryDisk, silentLogger } from '@tikv-client/runtime';
import type { Clock, Disk, Random } from '@tikv-client/runtime';
import type { MemoryNetwork } from '@tikv-client/transport';

/** A snapshot of the store. */
export interface Backup {
  readonly chunks: readonly Uint8Array[];
  readonly revision: bigint;
}

const names = ['m0', 'm1', 'm2'];

/** Three simulated members that can be restored from a backup at the same addresses, as `etcd-raft snapshot restore` does it. */
export class RestorableCluster {
  readonly endpoints = names.map((name) => `${name}:2379`);
  readonly #network: MemoryNetwork;
  readonly #deps: { readonly clock: Clock; readonly random: Random; readonly logger: typeof silentLogger };
  #disks: Disk[] = names.map(() => new MemoryDisk());
  #members: EtcdMember[] = [];
  #token = 'cluster';

  constructor(network: MemoryNetwork, clock: Clock, random: Random) {
    this.#network = network;
    this.#deps = { clock, random, logger: silentLogger };
  }

  async start(): Promise<void> {
    this.#members = await Promise.all(names.map((_, place) => this.#open(place)));
  }

  async stop(): Promise<void> {
    await Promise.all(this.#members.map((member) => member.close()));
  }

  async whileDown(place: number, work: () => Promise<void>): Promise<void> {
    await this.#members[place]!.close();
    await work();
    this.#members[place] = await this.#open(place);
  }

  /** Takes a snapshot of the member that has applied the most. */
  async backUp(): Promise<Backup> {
    const { store } = this.#members.toSorted((a, b) => Number(b.store.appliedIndex - a.store.appliedIndex))[0]!;
    const revision = BigInt(store.state.keys.revision);
    const chunks: Uint8Array[] = [];
    for await (const chunk of store.snapshot().chunks) chunks.push(chunk);
    return { chunks, revision };
  }

  /** Restores all members from a backup. `bump` raises the revision, and marks the new revision as compacted. */
  async restore(backup: Backup, how: { readonly bump?: number; readonly newClusterId?: boolean }): Promise<void> {
    await this.stop();
    if (how.newClusterId === true) this.#token += '+';
    this.#disks = names.map(() => new MemoryDisk());
    for (const [place, disk] of this.#disks.entries()) {
      const saved = (async function* () {
        yield* backup.chunks;
      })();
      const chunks = how.bump === undefined ? saved : bumpRevision(saved, how.bump);
      await restoreMember(this.#initialCluster(place), { chunks }, { ...this.#deps, disk });
    }
    await this.start();
  }

  #initialCluster(place: number): InitialCluster {
    const members = names.map((name) => ({ name, peerUrls: [`http://${name}:2380`] }));
    return { name: names[place]!, members, state: 'new', token: this.#token };
  }

  async #open(place: number): Promise<EtcdMember> {
    const network = this.#network;
    const name = names[place]!;
    const addresses = { peerAddresses: [`${name}:2380`], clientAddresses: [this.endpoints[place]!] };
    const peers = { transport: network.from(name), listener: network };
    const member = await EtcdMember.open(
      { initialCluster: this.#initialCluster(place), ...addresses },
      { ...this.#deps, disk: this.#disks[place]!, peers, clients: network },
    );
    await member.join();
    return member;
  }
}
