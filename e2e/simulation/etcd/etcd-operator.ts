import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { Clock } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';
import { EtcdClient } from './etcd-client.js';

export interface EtcdOperatorParts {
  readonly transport: Transport;
  readonly clock: Clock;
  /** Machines that run members, or soon will. */
  readonly members: readonly string[];
  /** Starts a member on a new machine. */
  readonly start: (machine: string) => Promise<void>;
  readonly note: (what: string) => void;
}

/** The minimum cluster size, which still tolerates the permanent loss of one member. */
const minMembers = 3;
const timeoutMs = 2_000;
const pauseMs = 200;

/**
 * An operator that performs membership changes one at a time, and retries each until the cluster confirms it. Each new
 * member runs on a new machine.
 */
export class EtcdOperator {
  readonly #parts: EtcdOperatorParts;
  readonly #client: EtcdClient;
  readonly #members: Set<string>;
  readonly #lost: { readonly machine: string; readonly by: string }[] = [];
  #last: Promise<void> = Promise.resolve();

  constructor(parts: EtcdOperatorParts) {
    this.#parts = parts;
    this.#client = new EtcdClient(parts.transport, parts.clock);
    this.#members = new Set(parts.members);
  }

  /** Machines of the members, without those that were removed. */
  get members(): readonly string[] {
    return Array.from(this.#members);
  }

  /** Adds a member, optionally as a learner that is then promoted. */
  grow(machine: string, asLearner: boolean): Promise<void> {
    return this.#after(() => this.#add(machine, asLearner));
  }

  /** Removes a member permanently, unless too few would be left. */
  shrink(machine: string): Promise<void> {
    return this.#after(async () => {
      if (this.#members.has(machine) && this.#members.size > minMembers) await this.#remove(machine);
    });
  }

  /** Replaces a member that has lost its data. This takes priority over a change in progress. */
  replace(machine: string, by: string): Promise<void> {
    this.#lost.push({ machine, by });
    return this.#after(() => this.#replaceLost());
  }

  /** Resolves when nothing is left to do. */
  async settle(): Promise<void> {
    for (let last; last !== this.#last;) {
      last = this.#last;
      await last;
    }
    this.#client.close();
  }

  /** Returns the member list, with URLs, from the first member that responds. */
  async introduction(): Promise<readonly rpc.Member[]> {
    for (;;) {
      for (const machine of this.#members) {
        const members = await this.#client.members(clientAddress(machine), 500, { local: true }).catch(() => undefined);
        if (members !== undefined && members.length > 0) return members;
      }
      await this.#parts.clock.sleep(pauseMs);
    }
  }

  #after(change: () => Promise<void>): Promise<void> {
    this.#last = this.#last.then(change);
    return this.#last;
  }

  async #replaceLost(): Promise<void> {
    for (let next = this.#lost.shift(); next !== undefined; next = this.#lost.shift()) {
      if (!this.#members.has(next.machine)) continue;
      await this.#remove(next.machine);
      await this.#add(next.by, false);
    }
  }

  async #add(machine: string, asLearner: boolean): Promise<void> {
    const url = peerUrl(machine);
    const isAdded = (members: readonly rpc.Member[]): boolean => members.some(({ peerURLs }) => peerURLs.includes(url));
    await this.#until(
      isAdded,
      (address) => this.#client.addMember(address, url, asLearner, timeoutMs),
      // After a permanent loss, the quorum may depend on the new member, so it must start before the change can be
      // confirmed.
      () => this.#isKnown(isAdded),
    );
    this.#parts.note(`${machine} is ${asLearner ? 'a learner' : 'a member'}`);
    this.#members.add(machine);
    await this.#parts.start(machine);
    if (!asLearner) return;
    await this.#until(
      (members) => members.some(({ peerURLs, isLearner }) => peerURLs.includes(url) && !isLearner),
      async (address, members) => {
        const { ID } = members.find(({ peerURLs }) => peerURLs.includes(url))!;
        await this.#client.promoteMember(address, ID, timeoutMs);
      },
    );
    this.#parts.note(`${machine} votes`);
  }

  async #remove(machine: string): Promise<void> {
    const url = peerUrl(machine);
    await this.#until(
      (members) => !members.some(({ peerURLs }) => peerURLs.includes(url)),
      async (address, members) => {
        const { ID } = members.find(({ peerURLs }) => peerURLs.includes(url))!;
        await this.#client.removeMember(address, ID, timeoutMs);
      },
    );
    this.#members.delete(machine);
    this.#parts.note(`${machine} is no member any more`);
  }

  /** Whether any member has applied a change. This check needs no quorum. */
  async #isKnown(isDone: (members: readonly rpc.Member[]) => boolean): Promise<boolean> {
    for (const machine of this.#members) {
      const members = await this.#client.members(clientAddress(machine), 500, { local: true }).catch(() => []);
      if (isDone(members)) return true;
    }
    return false;
  }

  /** Sends a request to each member in turn, until the cluster confirms the change. */
  async #until(
    isDone: (members: readonly rpc.Member[]) => boolean,
    act: (address: string, members: readonly rpc.Member[]) => Promise<void>,
    isOver: () => Promise<boolean> = () => Promise.resolve(false),
  ): Promise<void> {
    for (;;) {
      if (await isOver()) return;
      // etcd rejects adding a member while a lost member makes the cluster unhealthy.
      await this.#replaceLost();
      for (const machine of Array.from(this.#members)) {
        const address = clientAddress(machine);
        try {
          const members = await this.#client.members(address, timeoutMs);
          if (isDone(members)) return;
          await act(address, members);
        } catch {
          // The member is down, or rejects the change for now.
        }
        await this.#parts.clock.sleep(pauseMs);
      }
    }
  }
}

export function clientAddress(machine: string): string {
  return `${machine}:2379`;
}

export function peerUrl(machine: string): string {
  return `http://${machine}:2380`;
}
