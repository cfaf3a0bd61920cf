import type { Clock } from '@tikv-client/runtime';
import { StatusCode, describeStatus } from '../protocol/status.js';
import type { Status } from '../protocol/status.js';
import type { Channel, ChannelOptions, ChannelState, Transport } from './channel.js';
import { hedgedRound } from './hedged-round.js';

/** Options of `Endpoints`. */
export interface EndpointsOptions {
  /** The transport that opens the channels. */
  readonly transport: Transport;
  /** The clock that times hedged requests. */
  readonly clock: Pick<Clock, 'setTimer'>;
  /** The `host:port` addresses that the user configured. They are never removed. */
  readonly configured: readonly string[];
  /** Options for every channel. */
  readonly channel?: ChannelOptions | undefined;
}

interface Endpoint {
  readonly address: string;
  /** Whether calls that name no address may use this endpoint. */
  isMember: boolean;
  channel: Channel | undefined;
  /** The number of consecutive failed attempts. */
  failures: number;
  /**
   * The last error at this endpoint, not counting calls that timed out before they were sent. The next response clears
   * it.
   */
  lastError: string | undefined;
}

/** The milliseconds without a response after which a request is also sent to the next member. */
const hedgeMs = 200;

/** The number of consecutive failures after which a channel is replaced, to discard any stuck state. */
const replaceChannelAfter = 2;

/**
 * The members of a replicated service, with a channel to each, their recent failures and the presumed leader.
 *
 * Send a request to `leader` or to the first address of `inOrder()`, then report the result with `noteSuccess`,
 * `noteUnable` or `noteFailure`.
 */
export class Endpoints {
  readonly #options: EndpointsOptions;
  readonly #endpoints = new Map<string, Endpoint>();
  #leader: readonly string[] = [];
  /** The index of the leader's address in use. It advances when that address fails. */
  #leaderTurn = 0;
  #closed = false;

  constructor(options: EndpointsOptions) {
    this.#options = options;
    for (const address of options.configured) this.#endpoint(address).isMember = true;
  }

  /** The addresses of all known members. */
  get addresses(): string[] {
    return this.#members().map(({ address }) => address);
  }

  /** The address at which to reach the leader, or `undefined` if no leader is known. */
  get leader(): string | undefined {
    return this.#leader[this.#leaderTurn % Math.max(1, this.#leader.length)];
  }

  /**
   * Returns the channel to an address, opening it on first use. Repeated failures replace the channel. An address that
   * is not a member's is used only by calls that name it.
   */
  channel(address: string): Channel {
    const endpoint = this.#endpoint(address);
    endpoint.channel ??= this.#options.transport.open(address, this.#options.channel);
    return endpoint.channel;
  }

  /** Returns the state of the channel to an address, without opening one. */
  stateOf(address: string): ChannelState {
    return this.#endpoints.get(address)?.channel?.state ?? 'idle';
  }

  /** Returns the members' addresses, ordered by fewest consecutive failures. The leader comes first among equals. */
  inOrder(): string[] {
    const { leader } = this;
    const rank = ({ address, failures }: Endpoint): number => failures * 2 + (address === leader ? 0 : 1);
    return this.#members()
      .sort((a, b) => rank(a) - rank(b))
      .map(({ address }) => address);
  }

  /**
   * Sends a hedged request: to the best member first, and also to the next one after each 200 ms without a response.
   *
   * Resolves with the first response for which `isFinal` is true, or else with the first response of all. `ask` must
   * not reject, and resolves with `undefined` if the member did not respond.
   */
  firstAnswer<Answer>(
    ask: (address: string) => Promise<Answer | undefined>,
    isFinal: (answer: Answer) => boolean,
  ): Promise<Answer | undefined> {
    return hedgedRound(this.inOrder(), { clock: this.#options.clock, hedgeMs, ask, isFinal });
  }

  /** Records that the member responded, whatever the response was. */
  noteSuccess(address: string): void {
    const endpoint = this.#endpoints.get(address);
    if (endpoint === undefined) return;
    endpoint.failures = 0;
    endpoint.lastError = undefined;
  }

  /**
   * Records that the member responded but cannot serve requests for now. Other members are then preferred. Calls in
   * flight continue.
   */
  noteUnable(address: string): void {
    const endpoint = this.#endpoints.get(address);
    if (endpoint === undefined || this.#closed) return;
    endpoint.failures += 1;
    if (address === this.leader) this.#leaderTurn += 1;
  }

  /**
   * Records that the member did not respond. Every second consecutive failure replaces the member's channel. Pass the
   * `channel` of the failed call: failures on a channel that has already been replaced are ignored, so that they do not
   * replace the new channel too.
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
   * Describes why a call to the address failed. For a call that timed out before it was sent, returns the previous
   * failure instead.
   */
  reasonOf(address: string, status: Status | undefined): string {
    const message = status === undefined ? 'empty response' : describeStatus(status);
    const endpoint = this.#endpoints.get(address);
    if (endpoint === undefined) return message;
    if (status?.code !== StatusCode.DEADLINE_EXCEEDED || status.unsent !== true) endpoint.lastError = message;
    else if (endpoint.lastError !== undefined) return endpoint.lastError;
    return message;
  }

  /**
   * Records the leader's advertised addresses, or none if there is no leader. The address in use is kept if it is among
   * them. Otherwise configured addresses are preferred, because they are known to be reachable.
   */
  learnLeader(addresses: readonly string[]): void {
    const { leader } = this;
    if (leader !== undefined && addresses.includes(leader)) return;
    const configured = addresses.filter((address) => this.#options.configured.includes(address));
    this.#leader = [...new Set([...configured, ...addresses])];
    this.#leaderTurn = 0;
  }

  /** Returns whether the address is one of the leader's. */
  isLeader(address: string): boolean {
    return this.#leader.includes(address);
  }

  /**
   * Replaces the member list with the advertised addresses, plus the configured ones. Channels to other addresses are
   * closed.
   */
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
      endpoint = { address, isMember: false, channel: undefined, failures: 0, lastError: undefined };
      this.#endpoints.set(address, endpoint);
    }
    return endpoint;
  }
}
