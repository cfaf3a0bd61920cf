import type { KeyspaceTable } from './keyspaces.js';
import { MetaKv } from './meta-kv.js';
import { PdStateError } from './pd-error.js';
import type { GcSafePoints } from '../../store/gc/gc-safe-points.js';
import { TxnSafePoints } from './txn-safe-points.js';

/** The keyspace id that selects the unified GC, which covers all data outside keyspaces that have their own GC. */
export const nullKeyspaceId = 0xff_ff_ff_ff;
/**
 * The service id under which TiDB's GC worker advances the txn safe point through the legacy methods (the safe point
 * RPCs that predate GC states).
 */
export const gcWorker = 'gc_worker';
/** The TTL in seconds, and the expiry time, that mean "never expires". */
export const forever = 2n ** 63n - 1n;
const maxKeyspaceId = 0xff_ff_ff;

export interface GcBarrier {
  readonly id: string;
  readonly ts: bigint;
  /** Milliseconds since the Unix epoch, or undefined if the barrier never expires. */
  readonly expiresAt: number | undefined;
}

export interface GcState {
  readonly keyspaceId: number;
  /** Whether the keyspace has keyspace-level GC. */
  readonly isKeyspaceLevel: boolean;
  readonly txnSafePoint: bigint;
  readonly gcSafePoint: bigint;
  readonly barriers: readonly GcBarrier[];
}

export interface TxnSafePointMove {
  readonly before: bigint;
  readonly after: bigint;
  /** The barrier that kept the safe point below the target. */
  readonly blocker: GcBarrier | undefined;
  readonly blockerDescription: string;
}

/** A service safe point as the legacy methods report it. `expiredAt` is in Unix seconds. */
export interface ServiceSafePoint {
  readonly serviceId: string;
  readonly expiredAt: bigint;
  readonly safePoint: bigint;
}

interface Scope {
  txnSafePoint: bigint;
  gcSafePoint: bigint;
  readonly barriers: Map<string, GcBarrier>;
}

export interface GcStatesOptions {
  /** Maximum number of barriers in one GC state. @default 10000 */
  readonly maxBarriers?: number | undefined;
  /** Stores the txn safe points. @default a new `MetaKv` */
  readonly meta?: MetaKv | undefined;
}

/** A barrier's remaining seconds, rounded down, or `forever` if it never expires. `now` is in milliseconds. */
export function barrierTtl(barrier: GcBarrier, now: number): bigint {
  return barrier.expiresAt === undefined ? forever : BigInt(Math.max(0, Math.floor((barrier.expiresAt - now) / 1000)));
}

function invalidArgument(name: string, value: unknown): PdStateError {
  return new PdStateError('common:ErrInvalidArgument', `invalid argument for ${name}: ${String(value)}`);
}

function describe(barrier: GcBarrier, kind: string): string {
  const expiry = barrier.expiresAt === undefined ? '<nil>' : `at ${barrier.expiresAt} ms`;
  return `${kind} { BarrierID: ${JSON.stringify(barrier.id)}, BarrierTS: ${barrier.ts}, ExpirationTime: ${JSON.stringify(expiry)} }`;
}

function expired(barrier: GcBarrier, now: number): boolean {
  return barrier.expiresAt !== undefined && now > barrier.expiresAt;
}

/**
 * The GC states of the unified GC and of each keyspace with keyspace-level GC. Each state has:
 *
 * - a txn safe point, below which reads are not allowed
 * - a GC safe point, below which old versions are removed, and which never exceeds the txn safe point
 * - barriers, which hold the txn safe point back. The legacy methods call them service safe points.
 *
 * Times are milliseconds since the Unix epoch.
 */
export class GcStates {
  readonly #keyspaces: KeyspaceTable;
  readonly #scopes = new Map<number, Scope>();
  readonly #global = new Map<string, GcBarrier>();
  readonly #txnSafePoints: TxnSafePoints;
  readonly #maxBarriers: number;
  /** Cached result of `gcSafePoints`, valid while the keyspace table's change count equals `changes`. */
  #points: { readonly changes: number; readonly safePoints: GcSafePoints } | undefined;

  constructor(keyspaces: KeyspaceTable, options: GcStatesOptions = {}) {
    this.#keyspaces = keyspaces;
    this.#txnSafePoints = new TxnSafePoints(options.meta ?? new MetaKv());
    this.#maxBarriers = options.maxBarriers ?? 10_000;
  }

  /** The GC state that applies to the keyspace: its own if it has keyspace-level GC, or else the unified state. */
  state(keyspaceId: number): GcState {
    return this.#show(this.#redirect(keyspaceId, true));
  }

  /**
   * The GC safe points of the unified GC and of each keyspace with keyspace-level GC. Returns the same object until a
   * safe point or a keyspace changes.
   */
  gcSafePoints(): GcSafePoints {
    const { changes } = this.#keyspaces;
    if (this.#points?.changes === changes) return this.#points.safePoints;
    const keyspaces = new Map<number, bigint>();
    for (const { id } of this.#keyspaces.list(0, 0)) {
      if (this.isKeyspaceLevel(id)) keyspaces.set(id, this.#scopes.get(id)?.gcSafePoint ?? 0n);
    }
    const safePoints = { common: this.#scopes.get(nullKeyspaceId)?.gcSafePoint ?? 0n, keyspaces };
    this.#points = { changes, safePoints };
    return safePoints;
  }

  /** The unified GC state, followed by the state of each enabled keyspace. */
  states(): GcState[] {
    const enabled = this.#keyspaces.list(0, 0).filter((keyspace) => keyspace.state === 'ENABLED');
    return [this.#show(nullKeyspaceId), ...enabled.map((keyspace) => this.#show(keyspace.id))];
  }

  /** Whether the keyspace's config enables keyspace-level GC. */
  isKeyspaceLevel(keyspaceId: number): boolean {
    return (
      keyspaceId <= maxKeyspaceId && this.#keyspaces.byId(keyspaceId).config['gc_management_type'] === 'keyspace_level'
    );
  }

  globalBarriers(): GcBarrier[] {
    return [...this.#global.values()];
  }

  advanceTxnSafePoint(keyspaceId: number, target: bigint, now: number): TxnSafePointMove {
    const scope = this.#scope(this.#redirect(keyspaceId, false));
    const before = scope.txnSafePoint;
    if (target < before) {
      throw new PdStateError(
        'gc:ErrDecreasingTxnSafePoint',
        `trying to update txn safe point to a smaller value, current value: ${before}, given: ${target}`,
      );
    }
    let reached = target;
    let blocker: GcBarrier | undefined;
    let blockerDescription = '';
    for (const [barriers, kind] of [
      [scope.barriers, 'GCBarrier'],
      [this.#global, 'GlobalGCBarrier'],
    ] as const) {
      for (const barrier of barriers.values()) {
        // Delete it, so that an expired barrier stays expired even if the clock goes back.
        if (expired(barrier, now)) {
          barriers.delete(barrier.id);
        } else if (barrier.ts < reached) {
          reached = barrier.ts;
          blocker = barrier;
          blockerDescription = describe(barrier, kind);
        }
      }
    }
    scope.txnSafePoint = reached > before ? reached : before;
    return { before, after: scope.txnSafePoint, blocker, blockerDescription };
  }

  advanceGcSafePoint(keyspaceId: number, target: bigint): { readonly before: bigint; readonly after: bigint } {
    const scope = this.#scope(this.#redirect(keyspaceId, false));
    const before = scope.gcSafePoint;
    if (target < before) {
      throw new PdStateError(
        'gc:ErrDecreasingGCSafePoint',
        `trying to update GC safe point to a smaller value, current value: ${before}, given: ${target}`,
      );
    }
    if (target > scope.txnSafePoint) {
      throw new PdStateError(
        'gc:ErrGCSafePointExceedsTxnSafePoint',
        'trying to update GC safe point to a too large value that exceeds the txn safe point, ' +
          `current value: ${before}, given: ${target}, current txn safe point: ${scope.txnSafePoint}`,
      );
    }
    scope.gcSafePoint = target;
    this.#points = undefined;
    return { before, after: target };
  }

  /**
   * Moves both safe points of each keyspace that has its own GC, and then of the unified GC, up to `target` where barriers
   * allow it. Stores apply the unified safe point to every keyspace, so it stays behind the keyspace that lags most.
   */
  collectBelow(target: bigint, now: number): void {
    const own = this.#keyspaces.list(0, 0).filter(({ id }) => this.isKeyspaceLevel(id));
    const collect = (id: number, limit: bigint): bigint => {
      const { txnSafePoint, gcSafePoint } = this.#scope(id);
      const reached = limit > txnSafePoint ? this.advanceTxnSafePoint(id, limit, now).after : txnSafePoint;
      if (reached > gcSafePoint) this.advanceGcSafePoint(id, reached);
      return reached;
    };
    const points = own.map(({ id }) => collect(id, target));
    collect(
      nullKeyspaceId,
      points.reduce((min, point) => (point < min ? point : min), target),
    );
  }

  /**
   * The legacy update of the GC safe point, which ignores a smaller value. Legacy clients do not know the txn safe
   * point, so if `target` is above it, this advances the txn safe point too instead of failing. Returns the resulting
   * GC safe point.
   */
  updateGcSafePoint(keyspaceId: number, target: bigint): bigint {
    const scope = this.#scope(this.#redirect(keyspaceId, false));
    if (target > scope.gcSafePoint) {
      scope.gcSafePoint = target;
      this.#points = undefined;
      scope.txnSafePoint = target > scope.txnSafePoint ? target : scope.txnSafePoint;
    }
    return scope.gcSafePoint;
  }

  /** `ttlSeconds` must be positive. Pass `forever` for a barrier that never expires. */
  setBarrier(keyspaceId: number, id: string, ts: bigint, ttlSeconds: bigint, now: number): GcBarrier {
    if (ttlSeconds <= 0n) {
      throw invalidArgument('ttl', ttlSeconds);
    }
    const scope = this.#scope(this.#redirect(keyspaceId, true));
    checkBarrierId(id);
    if (ts < scope.txnSafePoint) {
      throw barrierBehind(ts, scope.txnSafePoint);
    }
    return this.#store(scope.barriers, id, ts, ttlSeconds, now);
  }

  deleteBarrier(keyspaceId: number, id: string): GcBarrier | undefined {
    const scope = this.#scope(this.#redirect(keyspaceId, true));
    checkBarrierId(id);
    return take(scope.barriers, id);
  }

  setGlobalBarrier(id: string, ts: bigint, ttlSeconds: bigint, now: number): GcBarrier {
    if (ttlSeconds <= 0n) {
      throw invalidArgument('ttl', ttlSeconds);
    }
    if (id === '') {
      throw invalidArgument('barrierID', id);
    }
    const furthest = [...this.#scopes.values()].reduce(
      (max, scope) => (scope.txnSafePoint > max ? scope.txnSafePoint : max),
      0n,
    );
    if (ts < furthest) {
      throw new PdStateError(
        'gc:ErrGlobalGCBarrierTSBehindTxnSafePoint',
        `trying to set a global GC barrier on ts ${ts} which is already behind the txn safe point ${furthest}`,
      );
    }
    return this.#store(this.#global, id, ts, ttlSeconds, now);
  }

  deleteGlobalBarrier(id: string): GcBarrier | undefined {
    if (id === '') {
      throw invalidArgument('barrierID', id);
    }
    return take(this.#global, id);
  }

  /**
   * The legacy update of a service safe point. Sets it for `ttlSeconds`, or deletes it if `ttlSeconds` is 0 or less. A
   * value below the txn safe point is ignored. Updating `gc_worker`, whose TTL must be `forever`, advances the txn safe
   * point. Returns the txn safe point as the minimum service safe point.
   */
  updateServiceSafePoint(
    keyspaceId: number,
    serviceId: string,
    safePoint: bigint,
    ttlSeconds: bigint,
    now: number,
  ): ServiceSafePoint {
    if (serviceId === gcWorker) {
      if (ttlSeconds !== forever) {
        throw new PdStateError('', "TTL of gc_worker's service safe point must be infinity");
      }
      const owner = this.#redirect(keyspaceId, true);
      const { after, blocker } = this.advanceTxnSafePoint(owner, safePoint, now);
      const held = after !== safePoint && blocker !== undefined;
      return { serviceId: held ? blocker.id : gcWorker, expiredAt: forever, safePoint: after };
    }
    const scope = this.#scope(this.#redirect(keyspaceId, true));
    checkBarrierId(serviceId);
    if (ttlSeconds <= 0n) {
      scope.barriers.delete(serviceId);
    } else if (safePoint >= scope.txnSafePoint) {
      this.#store(scope.barriers, serviceId, safePoint, ttlSeconds, now);
    }
    return { serviceId: gcWorker, expiredAt: forever, safePoint: scope.txnSafePoint };
  }

  /** All service safe points of the unified GC, `gc_worker` first. */
  serviceSafePoints(): ServiceSafePoint[] {
    const scope = this.#scope(nullKeyspaceId);
    const others = [...scope.barriers.values()].map((barrier) => ({
      serviceId: barrier.id,
      expiredAt: barrier.expiresAt === undefined ? forever : BigInt(Math.floor(barrier.expiresAt / 1000)),
      safePoint: barrier.ts,
    }));
    return [{ serviceId: gcWorker, expiredAt: forever, safePoint: scope.txnSafePoint }, ...others];
  }

  #store(barriers: Map<string, GcBarrier>, id: string, ts: bigint, ttlSeconds: bigint, now: number): GcBarrier {
    if (!barriers.has(id) && barriers.size >= this.#maxBarriers) {
      throw new PdStateError('', `no more than ${this.#maxBarriers} GC barriers are kept`);
    }
    // An expiry too distant to represent exactly in milliseconds means never.
    const expiresAt = ttlSeconds > 1_000_000_000_000n ? undefined : now + Number(ttlSeconds) * 1000;
    const barrier: GcBarrier = { id, ts, expiresAt };
    barriers.set(id, barrier);
    return barrier;
  }

  #show(keyspaceId: number): GcState {
    const isKeyspaceLevel = this.isKeyspaceLevel(keyspaceId);
    const owner = isKeyspaceLevel || keyspaceId === nullKeyspaceId ? this.#scope(keyspaceId) : undefined;
    return {
      keyspaceId,
      isKeyspaceLevel,
      txnSafePoint: owner?.txnSafePoint ?? 0n,
      gcSafePoint: owner?.gcSafePoint ?? 0n,
      barriers: owner === undefined ? [] : [...owner.barriers.values()],
    };
  }

  #scope(keyspaceId: number): Scope {
    let scope = this.#scopes.get(keyspaceId);
    if (scope === undefined) {
      const saved = this.#txnSafePoints;
      const savedId = keyspaceId === nullKeyspaceId ? undefined : keyspaceId;
      scope = {
        get txnSafePoint() {
          return saved.get(savedId);
        },
        set txnSafePoint(ts: bigint) {
          saved.set(savedId, ts);
        },
        gcSafePoint: 0n,
        barriers: new Map(),
      };
      this.#scopes.set(keyspaceId, scope);
    }
    return scope;
  }

  /**
   * Maps a keyspace id to the id of its GC state. An id above `maxKeyspaceId` maps to the unified GC. A keyspace
   * without keyspace-level GC maps to the unified GC if `userCall` is true, and is an error otherwise.
   */
  #redirect(keyspaceId: number, userCall: boolean): number {
    if (keyspaceId > maxKeyspaceId) {
      return nullKeyspaceId;
    }
    if (this.isKeyspaceLevel(keyspaceId)) {
      return keyspaceId;
    }
    if (userCall) {
      return nullKeyspaceId;
    }
    const { name } = this.#keyspaces.byId(keyspaceId);
    throw new PdStateError(
      'gc:ErrGCOnInvalidKeyspace',
      `trying to manage GC in keyspace ${name} (id: ${keyspaceId}) where keyspace level GC is not enabled`,
    );
  }
}

function checkBarrierId(id: string): void {
  if (id === gcWorker) {
    throw new PdStateError(
      'gc:ErrReservedGCBarrierID',
      `trying to set a GC barrier with a barrier ID that is reserved: ${id}`,
    );
  }
  if (id === '') {
    throw invalidArgument('barrierID', id);
  }
}

function barrierBehind(ts: bigint, txnSafePoint: bigint): PdStateError {
  return new PdStateError(
    'gc:ErrGCBarrierTSBehindTxnSafePoint',
    `trying to set a GC barrier on ts ${ts} which is already behind the txn safe point ${txnSafePoint}`,
  );
}

function take(barriers: Map<string, GcBarrier>, id: string): GcBarrier | undefined {
  const found = barriers.get(id);
  barriers.delete(id);
  return found;
}
