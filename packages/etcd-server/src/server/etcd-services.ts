import type { Backend } from './backend.js';
import { watchMethods } from '@tikv-client/etcd-proto';
import { guardedLogger, systemClock, silentLogger, systemRandom } from '@tikv-client/runtime';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import { healthHandlers, HealthStatuses } from '@tikv-client/transport';
import type { Handlers } from '@tikv-client/transport';
import { SimpleTokens } from '../store/auth/simple-tokens.js';
import { Refusal } from '../store/etcd-errors.js';
import { WatchHub } from '../store/watch/watch-hub.js';
import { authHandlers } from './auth-service.js';
import { Claims } from './claim.js';
import { addMemberAs, clusterHandlers } from './cluster-service.js';
import { electionHandlers } from './election-service.js';
import { Gate, leftBehindError } from './gate.js';
import { KvService } from './kv-service.js';
import { LeaseKeeper } from './lease-keeper.js';
import { LeaseService } from './lease-service.js';
import { lockHandlers } from './lock-service.js';
import { maintenanceHandlers } from './maintenance-service.js';
import type { MemoryLimits } from './memory-budget.js';
import { Quota } from './quota.js';
import { bcryptPasswords } from './passwords.js';
import type { Passwords } from './passwords.js';
import { ServedMember } from './served-member.js';
import type { CallContext } from './call-context.js';
import { resolveServiceOptions } from './server-options.js';
import type { EtcdServiceOptions } from './server-options.js';
import { SharedEvents } from './shared-events.js';
import type { SignedTokens } from './signed-tokens.js';
import { WatchStream } from './watch-stream.js';

/** Dependencies of `serveBackend`. */
export interface ServiceDeps {
  /** The clock for leases, tokens and timeouts. @default systemClock */
  readonly clock?: Clock | undefined;
  /** The source of lease IDs and tokens. @default systemRandom */
  readonly random?: Random | undefined;
  /** The logger for background failures. @default silentLogger */
  readonly logger?: Logger | undefined;
  /** The password hasher. @default bcrypt, which runs on worker threads and takes real time even with a fake clock */
  readonly passwords?: Passwords | undefined;
  /** A provider of signed tokens (JWT). @default simple tokens, which each member keeps in memory */
  readonly signedTokens?: SignedTokens | undefined;
}

/** Gauges and counters of the services, for metrics. */
export interface ServiceStats {
  readonly watches: Pick<WatchHub, 'sentEvents' | 'unsyncedCount' | 'watcherCount'>;
  readonly leases: Pick<LeaseKeeper, 'expirations' | 'renewals'>;
  readonly memoryLimits: MemoryLimits;
}

/** The gRPC services of one member. */
export interface EtcdServices {
  /** The handlers to pass to a listener. Merge them with other handlers to serve both on the same port. */
  readonly handlers: Required<Pick<Handlers, 'unary' | 'stream'>>;
  /** Adds a voter with an ID that the caller chooses. */
  readonly addMember: (id: bigint, peerUrl: string, call: CallContext) => Promise<void>;
  /** Gauges and counters of watches and leases, for metrics. */
  readonly stats: ServiceStats;
  /** @deprecated Use {@link EtcdServices.stats}. */
  readonly tallies: ServiceStats;
  /** Ends streams and calls that wait for a lock or election, so that their clients fail over to other members. */
  endWaits(): void;
  /** Stops the timers. Calls in flight end when their server closes. */
  close(): void;
}

/** Creates all of etcd's gRPC services for one member. @throws ConfigError for an invalid option */
export function serveBackend(backend: Backend, deps: ServiceDeps, options: EtcdServiceOptions): EtcdServices {
  const { store } = backend;
  const { clock = systemClock, random = systemRandom, signedTokens } = deps;
  const logger = guardedLogger(deps.logger ?? silentLogger);
  const resolved = resolveServiceOptions(options);
  const tokens = new SimpleTokens(resolved.authTokenTtlMs);
  const member = new ServedMember({ backend, clock, random, logger, signedTokens }, resolved, tokens);
  const compactRevision = (): number => store.state.keys.compactRevision;
  const failed = (error: unknown): void =>
    logger.error('failed to read history for watchers', { error: String(error) });
  const history = () => store.history();
  const hub = new WatchHub({ history, clock, compactRevision, failed }, store.state.keys.revision);
  const keeper = new LeaseKeeper(member);
  const quota = new Quota(member);
  const unobserve = store.observe({
    changed: (_revision, changes) => {
      hub.changed(changes);
      if (changes.some(({ deleted }) => !deleted)) quota.grew();
    },
    applied: () => hub.flush(),
    compacted: () => hub.compacted(),
    leaseGranted: (lease) => {
      keeper.granted(lease);
      quota.grew();
    },
    leaseRevoked: (id) => keeper.revoked(id),
    assigned: (token, user) => tokens.assign(token, user, clock.monotonic()),
    revoked: (user) => tokens.revoke(user),
    restored: () => {
      // The snapshot may have changed passwords, or replaced users with others of the same name.
      tokens.revoke();
      keeper.restored();
      hub.restored(store.state.keys.revision);
    },
  });

  const events = new SharedEvents(store, clock);
  const gate = new Gate(member);
  const kv = new KvService(member, quota);
  const leases = new LeaseService(member, quota, keeper);
  const claims = new Claims(member, kv, leases, hub);
  const unlisten = backend.onStallChange?.(() => {
    const error = leftBehindError(member);
    if (error === undefined) return;
    gate.endWatches(error);
    claims.failWaits(error);
  });
  const parts: Pick<Handlers, 'unary' | 'stream'>[] = [
    kv.handlers(gate),
    leases.handlers(gate),
    {
      stream: gate.stream(watchMethods.Watch, (stream, call) => new WatchStream(stream, call, member, hub, events), {
        isWatch: true,
      }),
    },
    { unary: clusterHandlers(member, gate) },
    maintenanceHandlers(member, gate),
    { unary: authHandlers(member, deps.passwords ?? bcryptPasswords(resolved.bcryptCost), gate) },
    { unary: lockHandlers(claims, kv, gate) },
    electionHandlers(claims, { member, hub }, gate),
    healthHandlers(new HealthStatuses()),
  ];
  const { heapLimitBytes, memoryLimitBytes } = resolved;
  const stats = { watches: hub, leases: keeper, memoryLimits: { heapLimitBytes, memoryLimitBytes } };
  return {
    handlers: {
      unary: Object.assign({}, ...parts.map(({ unary }) => unary)) as NonNullable<Handlers['unary']>,
      stream: Object.assign({}, ...parts.map(({ stream }) => stream)) as NonNullable<Handlers['stream']>,
    },
    addMember: addMemberAs(member),
    stats,
    tallies: stats,
    endWaits: () => {
      claims.endWaits();
      gate.endStreams(new Refusal('stopped'));
    },
    close: () => {
      gate.close();
      keeper.close();
      unobserve();
      unlisten?.();
    },
  };
}
