import { backoffKinds } from '@tikv-client/backoff';
import { RegionError } from '@tikv-client/errors';
import { commands, metapb } from '@tikv-client/kvproto';
import type { Command } from '@tikv-client/kvproto';
import type { Region, RegionCache, ReplicaRead } from '@tikv-client/region-cache';
import { regroup } from '../src/index.js';
import type {
  RegionRequest,
  RegionRequester,
  RegionRequesterOptions,
  RegionResponse,
  SendOptions,
} from '../src/index.js';
import type { Reply, Seen } from './scripted-cluster.js';
import { ScriptedCluster } from './scripted-cluster.js';

const regionErrors: Readonly<Record<string, object>> = {
  notLeader: { notLeader: { regionId: 1n } },
  gone: { regionNotFound: { regionId: 1n } },
  otherKey: { keyNotInRegion: {} },
  epoch: { epochNotMatch: {} },
  busy: { serverIsBusy: { reason: 'busy' } },
  busy10ms: { serverIsBusy: { reason: 'busy', estimatedWaitMs: 10 } },
  staleCommand: { staleCommand: {} },
  otherStore: { storeNotMatch: {} },
  tooLarge: { raftEntryTooLarge: {} },
  maxTs: { maxTimestampNotSynced: {} },
  readIndex: { readIndexNotReady: {} },
  merging: { proposalInMergingMode: {} },
  notReady: { dataIsNotReady: { regionId: 1n, peerId: 12n, safeTs: 5n } },
  notInitialized: { regionNotInitialized: {} },
  diskFull: { diskFull: {} },
  recovery: { RecoveryInProgress: {} },
  flashback: { FlashbackInProgress: {} },
  notPrepared: { FlashbackNotPrepared: {} },
  witness: { isWitness: {} },
  otherPeer: { mismatchPeerId: {} },
  buckets: { bucketVersionNotMatch: {} },
};

/** Parses `busy`, `leads3` (a leader hint), or `silent`: a timeout, after which the store is unreachable. */
function replyOf(word: string): Reply | 'dead' {
  if (word === 'silent') return 'dead';
  const hint = /^leads(\d)$/.exec(word)?.[1];
  if (hint !== undefined) {
    const leader = { id: 10n + BigInt(hint), storeId: BigInt(hint) };
    return { regionError: { notLeader: { regionId: 1n, leader } } };
  }
  const regionError = regionErrors[word];
  if (regionError === undefined) throw new Error(`no such reply: ${word}`);
  return { regionError };
}

const get: Command<RegionRequest, RegionResponse> = commands.KvGet as never;
const prewrite: Command<RegionRequest, RegionResponse> = commands.KvPrewrite as never;

/**
 * One region on stores 1 to 3, and requests described by words. `leader`, `follower`, `mixed`, `learner`,
 * `preferLeader`, `stale` and `write` give the kind of request. `at=2` prefers the store with the label id=2, `hurried`
 * sets an attempt timeout of one second, and `busy=10` sets a busy threshold in ms. Ties go to the first replica.
 */
export class Journey {
  readonly cluster = new ScriptedCluster();
  readonly cache: RegionCache;
  readonly #requester: RegionRequester;
  readonly #backoffs = new Map<string, number>();
  #script: string[] = [];

  constructor(
    options: Partial<RegionRequesterOptions> & { readonly leader?: number; readonly learner?: boolean } = {},
  ) {
    const { leader = 1, learner = false, ...rest } = options;
    const { cluster } = this;
    if (learner) {
      cluster.addresses.set(4n, 'store-4:1');
      const peer = metapb.Peer.fromPartial({ id: 14n, storeId: 4n, role: metapb.PeerRole.Learner });
      for (const { meta } of cluster.regions) meta.peers.push(peer);
    }
    for (const region of cluster.regions) region.leader = BigInt(leader);
    cluster.respond = (seen) => this.#answer(seen);
    const random = {
      next: () => 1 - Number.EPSILON,
      below: () => 0,
      bytes: (length: number) => new Uint8Array(length),
    };
    const { cache, requester } = cluster.create(rest, {
      random,
      onBackoff: ({ name }) => void this.#backoffs.set(name, (this.#backoffs.get(name) ?? 0) + 1),
    });
    this.cache = cache;
    this.#requester = requester;
  }

  /** The cached region, which is loaded if needed. */
  async region(): Promise<Region> {
    const region = await this.cluster.clock.runUntil(this.cache.locateKey(key, { deadline: Infinity }));
    if (region === undefined) throw new Error('no region');
    return region;
  }

  /**
   * Sends one request that gets these replies, and then succeeds. Returns the attempts (`1` is a leader request, `2r` a
   * replica read, `2s` a stale read, and `2>1` is forwarded by 2), the backoffs, and the result: `served`, `regroup` or
   * the error's kind, with `!` if the region must be looked up again.
   */
  async send(request: string, replies = ''): Promise<string> {
    const { clock, seen } = this.cluster;
    const region = await this.region();
    this.#script = replies.split(' ').filter((word) => word !== '');
    this.#backoffs.clear();
    seen.length = 0;
    const deadline = clock.monotonic() + 600_000;
    const command = request.startsWith('write') ? prewrite : get;
    const body = command.request.fromPartial({ startVersion: 5n, version: 5n, key, mutations: [{ key }] } as never);
    const call = this.#requester.sendToRegion(
      command,
      body,
      { ...wordsToOptions(request), region, deadline },
      () => 'served',
    );
    const outcome = await clock.runUntil(call.catch((error: unknown) => error));
    const end = outcome === regroup ? 'regroup' : outcome instanceof RegionError ? outcome.kind : String(outcome);
    const backoffs = [...this.#backoffs]
      .filter(([name]) => name !== backoffKinds.regionMiss.name)
      .map(([name, times]) => `${name}*${times}`)
      .toSorted();
    const attempts = seen.map((one) => step(one)).join(' ');
    return [attempts, ...backoffs, `${end}${region.valid ? '' : '!'}`].join(' | ');
  }

  #answer({ address, forwardTo }: Seen): Reply {
    const word = this.#script.shift();
    if (word === undefined) return { response: {} };
    const reply = replyOf(word);
    if (reply !== 'dead') return reply;
    this.cluster.liveness.set(address, 'unreachable');
    if (forwardTo !== undefined) this.cluster.liveness.set(forwardTo, 'unreachable');
    return 'silent';
  }
}

const key = Buffer.from('a');

function step({ address, forwardTo, context: { replicaRead, staleRead } }: Seen): string {
  const store = (at: string): string => /\d/.exec(at)?.[0] ?? '?';
  const via = forwardTo === undefined ? store(address) : `${store(address)}>${store(forwardTo)}`;
  return `${via}${staleRead ? 's' : ''}${replicaRead ? 'r' : ''}`;
}

function wordsToOptions(request: string): Partial<SendOptions> {
  const [kind = '', ...more] = request.split(' ');
  const valueOf = (name: string): string | undefined =>
    more.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
  const label = valueOf('at');
  return {
    staleRead: kind === 'stale',
    replicaRead: ['stale', 'write'].includes(kind) ? undefined : (kind as ReplicaRead),
    matchLabels: label === undefined ? undefined : [{ key: 'id', value: label }],
    attemptTimeoutMs: more.includes('hurried') ? 1000 : undefined,
    busyThresholdMs: Number(valueOf('busy') ?? 0),
  };
}
