import { AsyncResource } from 'node:async_hooks';
import { ClosedError, StoreLimitError } from '@tikv-client/errors';
import type { TikvError } from '@tikv-client/errors';
import type { AnyCommand, Command } from '@tikv-client/kvproto';
import { DeadlineWheel, silentLogger, systemClock } from '@tikv-client/runtime';
import type { Logger, Timer } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { createGrpcTransport, MappedTransport, resolveAddressMap, StatusCode } from '@tikv-client/transport';
import type { MinimalTransport } from '@tikv-client/transport';
import { LivenessProber } from './liveness-prober.js';
import { resolveStoreRpcOptions } from './options.js';
import type { StoreRpcOptions, StoreRpcSettings } from './options.js';
import type { Watched } from './pending-request.js';
import { RpcError } from './rpc-error.js';
import type { ConnectionDeps } from './connection-parts.js';
import { StorePool } from './store-pool.js';
import type { FeedbackListener, Liveness, SendDone, SendOptions, StoreRpc, StoreRpcSnapshot } from './store-rpc.js';

/** Dependencies of `createStoreRpc`. The defaults are gRPC over sockets, `systemClock` and `silentLogger`. */
export interface StoreRpcDeps {
  readonly transport?: MinimalTransport | undefined;
  readonly clock?: Clock | undefined;
  readonly logger?: Logger | undefined;
}

/**
 * Creates a client that sends requests to stores by address. It connects on first use.
 * @throws ConfigError for an invalid option
 */
export function createStoreRpc(options?: StoreRpcOptions, deps: StoreRpcDeps = {}): StoreRpc {
  return new StoreRpcClient(resolveStoreRpcOptions(options), deps);
}

/** A pool is closed after this many consecutive idle checks, which together take `idleMs`. */
const idleChecks = 4;

class StoreRpcClient implements StoreRpc {
  readonly #deps: ConnectionDeps;
  readonly #settings: StoreRpcSettings;
  readonly #prober: LivenessProber;
  /** Pools by address, or by both addresses if requests are forwarded. */
  readonly #pools = new Map<string, StorePool>();
  readonly #listeners = new Set<FeedbackListener>();
  #lastVersion = 0;
  #sweep: Timer | undefined;
  #closed = false;

  constructor(settings: StoreRpcSettings, deps: StoreRpcDeps) {
    const clock = deps.clock ?? systemClock;
    const logger = deps.logger ?? silentLogger;
    const { addressMap } = settings;
    const transport = new MappedTransport(deps.transport ?? createGrpcTransport({ clock, logger }), {
      mapper: addressMap === undefined ? undefined : resolveAddressMap(addressMap, 'addressMap'),
      isAdvertised: () => true,
      logger,
    });
    this.#settings = settings;
    this.#deps = {
      transport,
      clock,
      logger,
      context: new AsyncResource('StoreRpc'),
      wheel: new DeadlineWheel<Watched>({ clock, onExpired: (watched) => watched.expire() }),
      settings,
    };
    this.#prober = new LivenessProber({
      timeoutMs: settings.livenessTimeoutMs,
      channel: settings.channel,
      transport,
      clock,
    });
  }

  send<Req, Res>(
    address: string,
    command: Command<Req, Res>,
    request: Req,
    options: SendOptions,
    done: SendDone<Res>,
  ): void {
    if (this.#closed) return queueMicrotask(() => done(closedError(), undefined));
    const { forwardTo } = options;
    const pool = this.#pools.get(poolKey(address, forwardTo)) ?? this.#open(address, forwardTo);
    pool.idleChecks = 0;
    const { maxPendingPerStore: most } = this.#settings;
    if (most > 0 && pool.load >= most) {
      return queueMicrotask(() => done(new StoreLimitError(address, most), undefined));
    }
    const erased = command as unknown as AnyCommand;
    const erasedDone = done as SendDone<unknown>;
    if (options.answer === 'large') {
      pool.large.send(erased, request as object, options, erasedDone);
      return;
    }
    const connection = options.answer === 'unsure' ? pool.unsure : pool.pick();
    if (command.batch !== undefined && options.batch !== false && this.#settings.batch) {
      connection.send(erased, request as object, options, erasedDone);
    } else {
      connection.sendUnary(erased, request as object, options, erasedDone);
    }
  }

  async liveness(address: string, deadline = Infinity): Promise<Liveness> {
    const left = deadline - this.#deps.clock.monotonic();
    if (left <= 0) return 'unknown';
    const probe = this.#prober.probe(address);
    // The probe is shared and continues. A caller with an earlier deadline stops waiting for it.
    return left < this.#settings.livenessTimeoutMs ? this.#within(left, probe) : probe;
  }

  lastError(address: string): string | undefined {
    return this.#prober.lastError(address);
  }

  obstacle(address: string): string | undefined {
    return this.lastError(address);
  }

  closeAddress(address: string, version: number, unlessConnected = false): void {
    for (const [key, pool] of this.#pools) {
      if (pool.address !== address || (unlessConnected && pool.connected)) continue;
      // A version identifies exactly one pool.
      if (version !== Infinity && pool.poolVersion !== version) continue;
      this.#drop(key, pool, 'the connections to this address were closed');
    }
  }

  onHealthFeedback(listener: FeedbackListener): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  debugSnapshot(): StoreRpcSnapshot {
    const stores = [...this.#pools.values()].map((pool) => pool.snapshot());
    return { closed: this.#closed, stores, ...this.#deps.transport.snapshot() };
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#sweep?.cancel();
    this.#prober.close();
    this.#listeners.clear();
    const pools = [...this.#pools.values()];
    this.#pools.clear();
    for (const pool of pools) pool.close(closedError);
    this.#deps.wheel.close();
  }

  #open(address: string, forwardTo: string | undefined): StorePool {
    const notify: FeedbackListener = (from, feedback) => {
      for (const listener of this.#listeners) listener(from, feedback);
    };
    const pool = new StorePool(this.#deps, address, ++this.#lastVersion, notify, forwardTo);
    this.#pools.set(poolKey(address, forwardTo), pool);
    if (this.#sweep === undefined) this.#armSweep();
    return pool;
  }

  #drop(key: string, pool: StorePool, message: string): void {
    const { address, poolVersion } = pool;
    this.#pools.delete(key);
    pool.close(
      (sent): TikvError => new RpcError({ status: StatusCode.UNAVAILABLE, message, address, poolVersion, sent }),
    );
  }

  #within(ms: number, probe: Promise<Liveness>): Promise<Liveness> {
    return new Promise((resolve) => {
      const timer = this.#deps.clock.setTimer(ms, () => resolve('unknown'));
      void probe.then((liveness) => {
        timer.cancel();
        resolve(liveness);
      });
    });
  }

  #armSweep(): void {
    this.#sweep = this.#deps.clock.setTimer(this.#settings.idleMs / idleChecks, () => {
      this.#sweep = undefined;
      for (const [key, pool] of this.#pools) {
        if (pool.load > 0) pool.idleChecks = 0;
        else if (++pool.idleChecks >= idleChecks) this.#drop(key, pool, 'idle');
      }
      if (this.#pools.size > 0 && !this.#closed) this.#armSweep();
    });
    this.#sweep.unref();
  }
}

function poolKey(address: string, forwardTo: string | undefined): string {
  return forwardTo === undefined ? address : `${address} ${forwardTo}`;
}

function closedError(): ClosedError {
  return new ClosedError('client');
}
