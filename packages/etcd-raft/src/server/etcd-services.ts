import { watchMethods } from '@tikv-client/etcd-proto';
import type { Replicator } from '@tikv-client/raft-node';
import { systemClock, silentLogger, systemRandom } from '@tikv-client/runtime';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import { healthHandlers, HealthStatuses } from '@tikv-client/transport';
import type { Handlers } from '@tikv-client/transport';
import { SimpleTokens } from '../store/auth/simple-tokens.js';
import { Refusal } from '../store/refusal.js';
import type { EtcdStore, StoreResult } from '../store/etcd-store.js';
import { WatchHub } from '../store/watch/watch-hub.js';
import { authHandlers } from './auth-service.js';
import { Claims } from './claim.js';
import { addMemberAs, clusterHandlers } from './cluster-service.js';
import { electionHandlers } from './election-service.js';
import { Gate } from './gate.js';
import { KvService } from './kv-service.js';
import { LeaseKeeper } from './lease-keeper.js';
import { LeaseService } from './lease-service.js';
import { lockHandlers } from './lock-service.js';
import { maintenanceHandlers } from './maintenance-service.js';
import { Quota } from './quota.js';
import { bcryptPasswords } from './passwords.js';
import type { Passwords } from './passwords.js';
import { ServedMember } from './served-member.js';
import type { CallContext } from './served-member.js';
import { settleServiceOptions } from './server-options.js';
import type { EtcdServiceOptions } from './server-options.js';
import type { SignedTokens } from './signed-tokens.js';
import { WatchStream } from './watch-stream.js';

export interface EtcdServicesDeps {
  /** The member's state machine. */
  readonly store: EtcdStore;
  /** The member itself, running on `store`. */
  readonly replicator: Replicator<StoreResult>;
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
  readonly logger?: Logger | undefined;
  /** @default bcrypt, which takes real time on threads of its own */
  readonly passwords?: Passwords | undefined;
  /** Tokens that members need not remember. @default they remember them */
  readonly signedTokens?: SignedTokens | undefined;
}

/** What there is now, or has been since the start. */
export interface ServiceTallies {
  readonly watches: Pick<WatchHub, 'sentEvents' | 'unsyncedCount' | 'watcherCount'>;
  readonly leases: Pick<LeaseKeeper, 'expirations' | 'renewals'>;
}

export interface EtcdServices {
  /** For a listener of `transport`; spread them if the port serves more. */
  readonly handlers: Required<Pick<Handlers, 'unary' | 'stream'>>;
  /** Adds a voter whose id the caller has chosen. */
  readonly addMember: (id: bigint, peerUrl: string, call: CallContext) => Promise<void>;
  readonly tallies: ServiceTallies;
  /** Ends calls that wait for something to happen, so that their clients go to other members. */
  endWaits(): void;
  /** Stops timers. Calls end with their port. */
  close(): void;
}

/** All of etcd's gRPC services for one member of a cluster. */
export function createEtcdServices(deps: EtcdServicesDeps, options: EtcdServiceOptions = {}): EtcdServices {
  const { store, replicator, signedTokens } = deps;
  const { clock = systemClock, random = systemRandom, logger = silentLogger } = deps;
  const settled = settleServiceOptions(options);
  const tokens = new SimpleTokens(settled.authTokenTtlMs);
  const member = new ServedMember({ store, replicator, clock, random, logger, signedTokens }, settled, tokens);
  const compactRevision = (): number => store.state.keys.compactRevision;
  const failed = (error: unknown): void => logger.error('watchers could not read history', { error: String(error) });
  const records = () => store.records();
  const hub = new WatchHub({ records, clock, compactRevision, failed }, store.state.keys.revision);
  const keeper = new LeaseKeeper(member);
  const quota = new Quota(member);
  const unobserve = store.observe({
    applied: () => {
      if (hub.watcherCount > 0) void replicator.attend();
    },
    changed: (revision, changes) => {
      hub.changed(revision, changes);
      quota.changed(changes);
    },
    compacted: () => hub.compacted(),
    leaseGranted: (lease) => keeper.granted(lease),
    leaseRevoked: (id) => keeper.revoked(id),
    assigned: (token, user) => tokens.assign(token, user, clock.monotonic()),
    revoked: (user) => tokens.revoke(user),
    restored: () => {
      // Users may have got other passwords in what the snapshot stands for, or be others under the same names.
      tokens.revoke();
      keeper.restored();
      hub.restored(store.state.keys.revision);
    },
  });

  const gate = new Gate(member);
  const kv = new KvService(member, quota);
  const leases = new LeaseService(member, quota, keeper);
  const claims = new Claims(member, kv, leases, hub);
  const parts: Pick<Handlers, 'unary' | 'stream'>[] = [
    kv.handlers(gate),
    leases.handlers(gate),
    { stream: gate.stream(watchMethods.Watch, (stream, call) => new WatchStream(stream, call, member, hub)) },
    { unary: clusterHandlers(member, gate) },
    maintenanceHandlers(member, gate),
    { unary: authHandlers(member, deps.passwords ?? bcryptPasswords(settled.bcryptCost), gate) },
    { unary: lockHandlers(claims, kv, gate) },
    electionHandlers(claims, { member, hub }, gate),
    healthHandlers(new HealthStatuses()),
  ];
  return {
    handlers: {
      unary: Object.assign({}, ...parts.map(({ unary }) => unary)) as NonNullable<Handlers['unary']>,
      stream: Object.assign({}, ...parts.map(({ stream }) => stream)) as NonNullable<Handlers['stream']>,
    },
    addMember: addMemberAs(member),
    tallies: { watches: hub, leases: keeper },
    endWaits: () => {
      claims.endWaits();
      gate.endStreams(new Refusal('stopped'));
    },
    close: () => {
      gate.close();
      keeper.close();
      unobserve();
    },
  };
}
