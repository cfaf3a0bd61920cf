import type { Clock } from '@tikv-client/runtime';
import { StatusCode, describeStatus } from '@tikv-client/http2';
import type { Channel, ChannelOptions, ChannelState, Status, Transport } from '@tikv-client/http2';
import { hedgedRound } from './hedged-round.js';

export interface EndpointsOptions {
  readonly transport: Transport;
  readonly clock: Pick<Clock, 'setTimer'>;
  /** `host:port` of those that the user named. They are never forgotten. */
  readonly configured: readonly string[];
  readonly channel?: ChannelOptions | undefined;
}

interface Endpoint {
  readonly address: string;
  /** Calls that name no address may go there. */
  isMember: boolean;
  channel: Channel | undefined;
  /** Attempts in a row that found nobody there. */
  failures: number;
  /** What the last attempt that came to anything has met there; gone with the next answer. */
  obstacle: string | undefined;
}

/** A member that has not answered for so long gets company. Milliseconds. */
const hedgeMs = 200;

/** After so many failures in a row a channel is replaced, so that nothing of the old one is in the way. */
const replaceChannelAfter = 2;

/**
 * The members of one service, a channel to each of them, who answered last, and who leads as far as anybody has said. A caller asks
 * `leader`, or the first of `inOrder()`, and tells how it went.
 */
export class Endpoints {
  readonly #options: EndpointsOptions;
  readonly #endpoints = new Map<string, Endpoint>();
  #leader: readonly string[] = [];
  /** Which of the leader's addresses is used; moves on when one fails. */
  #leaderTurn = 0;
  #closed = false;

  constructor(options: EndpointsOptions) {
    this.#options = options;
    for (const address of options.configured) this.#endpoint(address).isMember = true;
  }

  get addresses(): string[] {
    return this.#members().map(({ address }) => address);
  }

  /** Where the leader is to be asked; undefined while none is known. */
  get leader(): string | undefined {
    return this.#leader[this.#leaderTurn % Math.max(1, this.#leader.length)];
  }

  /** The same channel each time, unless it had to be replaced. One to an address that is no member's is for calls that name it. */
  channel(address: string): Channel {
    const endpoint = this.#endpoint(address);
    endpoint.channel ??= this.#options.transport.open(address, this.#options.channel);
    return endpoint.channel;
  }

  /** The state of the channel to an address, without opening one. */
  stateOf(address: string): ChannelState {
    return this.#endpoints.get(address)?.channel?.state ?? 'idle';
  }

  /** Those that answered last come first, the leader before the others. */
  inOrder(): string[] {
    const { leader } = this;
    const rank = ({ address, failures }: Endpoint): number => failures * 2 + (address === leader ? 0 : 1);
    return this.#members()
      .sort((a, b) => rank(a) - rank(b))
      .map(({ address }) => address);
  }

  /**
   * Asks one after the other, the best first and the next one beside it when it is silent for 200 ms. The first answer that is
   * final ends the round; without one the first answer of all counts. `ask` resolves to undefined for no answer and never rejects.
   */
  firstAnswer<Answer>(
    ask: (address: string) => Promise<Answer | undefined>,
    isFinal: (answer: Answer) => boolean,
  ): Promise<Answer | undefined> {
    return hedgedRound(this.inOrder(), { clock: this.#options.clock, hedgeMs, ask, isFinal });
  }

  /** Somebody answered there, whatever it was. */
  noteSuccess(address: string): void {
    const endpoint = this.#endpoints.get(address);
    if (endpoint === undefined) return;
    endpoint.failures = 0;
    endpoint.obstacle = undefined;
  }

  /** Somebody answered there who cannot help for now: others are asked first, and the calls under way there go on. */
  noteUnable(address: string): void {
    const endpoint = this.#endpoints.get(address);
    if (endpoint === undefined || this.#closed) return;
    endpoint.failures += 1;
    if (address === this.leader) this.#leaderTurn += 1;
  }

  /**
   * Nobody answered there. `channel`: where that was met. Of one that has been replaced meanwhile it is no news: its calls ended with it,
   * and would have the new one replaced as well.
   */
  noteFailure(address: string, channel?: Channel): void {
    const endpoint = this.#endpoints.get(address);
    if (endpoint === undefined || this.#closed || (channel !== undefined && channel !== endpoint.channel)) return;
    this.noteUnable(address);
    if (endpoint.failures % replaceChannelAfter !== 0) return;
    const { channel: old } = endpoint;
    endpoint.channel = undefined;
    old?.close();
  }

  /**
   * What a failed call there has met, in words. A call that ran out of time before it was sent says nothing of the endpoint: then
   * what went before is told instead.
   */
  reasonOf(address: string, status: Status | undefined): string {
    const message = status === undefined ? 'an empty answer' : describeStatus(status);
    const endpoint = this.#endpoints.get(address);
    if (endpoint === undefined) return message;
    if (status?.code !== StatusCode.DEADLINE_EXCEEDED || status.unsent !== true) endpoint.obstacle = message;
    else if (endpoint.obstacle !== undefined) return endpoint.obstacle;
    return message;
  }

  /**
   * Takes a hint: the addresses of the leader by its own account, none while nobody leads. One of them that is in use stays so.
   * What the user configured goes first: it is known to be reachable from here.
   */
  learnLeader(addresses: readonly string[]): void {
    const { leader } = this;
    if (leader !== undefined && addresses.includes(leader)) return;
    const configured = addresses.filter((address) => this.#options.configured.includes(address));
    this.#leader = [...new Set([...configured, ...addresses])];
    this.#leaderTurn = 0;
  }

  isLeader(address: string): boolean {
    return this.#leader.includes(address);
  }

  /** The members by their own account. Channels to others are closed, the configured ones excepted. */
  learnMembers(addresses: readonly string[]): void {
    const known = new Set([...this.#options.configured, ...addresses]);
    for (const address of known) this.#endpoint(address).isMember = true;
    for (const [address, endpoint] of this.#endpoints) {
      if (known.has(address)) continue;
      this.#endpoints.delete(address);
      endpoint.channel?.close();
    }
  }

  /** Closes every channel. Idempotent. */
  close(): void {
    this.#closed = true;
    for (const endpoint of this.#endpoints.values()) endpoint.channel?.close();
  }

  #members(): Endpoint[] {
    return [...this.#endpoints.values()].filter(({ isMember }) => isMember);
  }

  #endpoint(address: string): Endpoint {
    let endpoint = this.#endpoints.get(address);
    if (endpoint === undefined) {
      endpoint = { address, isMember: false, channel: undefined, failures: 0, obstacle: undefined };
      this.#endpoints.set(address, endpoint);
    }
    return endpoint;
  }
}
