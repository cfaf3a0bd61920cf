/** One PD member. */
export interface PdMember {
  readonly name: string;
  readonly memberId: bigint;
  /** The `host:port` that clients dial. Has the bound port once the member listens. */
  address: string;
  /** Whether its URLs use https. @default false */
  readonly tls?: boolean | undefined;
  running: boolean;
}

/** The member's URL, for clients and peers alike. */
export function urlOf({ tls, address }: PdMember): string {
  return `${tls === true ? 'https' : 'http'}://${address}`;
}

/** PD's members, their running state and their leader. */
export class MemberTable {
  readonly all: readonly PdMember[];
  #leader: PdMember | undefined;
  #leaderless = false;
  /** The value of `leader` at the last call of `onLeaderChange`. */
  #announced: PdMember | undefined;
  readonly #onLeaderChange: () => void;

  /** `onLeaderChange` is called whenever `leader` has changed, also to `undefined`. */
  constructor(members: readonly PdMember[], onLeaderChange: () => void) {
    this.all = members;
    this.#onLeaderChange = onLeaderChange;
  }

  /** `undefined` while `setLeaderless(true)` is in effect, or while fewer than a quorum of members are running. */
  get leader(): PdMember | undefined {
    return this.#leaderless ? undefined : this.#leader;
  }

  get leaderless(): boolean {
    return this.#leaderless;
  }

  isLeader(member: PdMember): boolean {
    return this.leader === member;
  }

  setLeaderless(leaderless: boolean): void {
    this.#leaderless = leaderless;
    this.updateLeader();
  }

  /** Moves leadership to the named member, or else to the next running one. Returns whether it moved. */
  transferLeader(name: string | undefined): boolean {
    const from = this.#leader === undefined ? -1 : this.all.indexOf(this.#leader);
    const order = this.all.map((_, step) => this.all[(from + 1 + step) % this.all.length]);
    const target = order.find((member) => member?.running === true && (name === undefined || member.name === name));
    if (target === undefined || target === this.#leader || !this.#hasMajority()) {
      return false;
    }
    this.#leader = target;
    this.#announce();
    return true;
  }

  /** Call after members start or stop. Replaces a stopped leader if a quorum is still running. */
  updateLeader(): void {
    if (!this.#hasMajority()) {
      this.#leader = undefined;
    } else if (this.#leader?.running !== true) {
      this.#leader = undefined;
      this.transferLeader(undefined);
    }
    this.#announce();
  }

  #announce(): void {
    if (this.#announced === this.leader) return;
    this.#announced = this.leader;
    this.#onLeaderChange();
  }

  #hasMajority(): boolean {
    return this.all.filter((member) => member.running).length * 2 > this.all.length;
  }
}
