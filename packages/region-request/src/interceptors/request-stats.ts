import type { errorpb, kvrpcpb } from '@tikv-client/kvproto';
import { regionErrorKind } from '@tikv-client/region-cache';
import { RpcError } from '@tikv-client/rpc';
import type { MessageBytes } from '@tikv-client/rpc';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { RpcInterceptor } from './intercepted.js';
import type { RpcCall } from './rpc-call.js';
import { mergeWork, workOf } from './store-work.js';
import type { StoreWork } from './store-work.js';

/** The number and total duration of one command's attempts. */
export interface CommandStats {
  readonly attempts: number;
  readonly durationMs: number;
}

/** The slowest attempt that `RequestStats` has seen, with the store's work for it. */
export interface SlowestAttempt extends StoreWork {
  readonly command: string;
  readonly storeId: bigint;
  readonly regionId: bigint;
  readonly durationMs: number;
}

/** The totals that `RequestStats` has collected. */
export interface RequestStatsSnapshot extends StoreWork {
  /** Encoded sizes of the requests and responses. */
  readonly traffic: Readonly<MessageBytes>;
  /** The part of `traffic` that was exchanged with stores outside the client's zone. */
  readonly crossZoneTraffic: Readonly<MessageBytes>;
  readonly commands: Readonly<Record<string, CommandStats>>;
  /** Error counts, keyed by the kind of region error, by gRPC status (as in `rpc 14`), or else by the error's name. */
  readonly errors: Readonly<Record<string, number>>;
  readonly slowest: SlowestAttempt | undefined;
}

interface AttemptResponse {
  readonly regionError?: errorpb.Error | undefined;
  readonly execDetailsV2?: kvrpcpb.ExecDetailsV2 | undefined;
}

/**
 * An interceptor that counts attempts, errors, traffic and the stores' work. Pass it to a transaction or snapshot to
 * measure that alone, or to a client to measure everything.
 */
export class RequestStats implements RpcInterceptor {
  readonly name = 'request-stats';
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #commands = new Map<string, { attempts: number; durationMs: number }>();
  readonly #errors = new Map<string, number>();
  readonly #traffic: MessageBytes = { sent: 0, received: 0 };
  readonly #crossZone: MessageBytes = { sent: 0, received: 0 };
  #work: StoreWork = {};
  #slowest: SlowestAttempt | undefined;

  constructor(clock: Pick<Clock, 'monotonic'> = systemClock) {
    this.#clock = clock;
  }

  async intercept(call: RpcCall, next: (call: RpcCall) => Promise<unknown>): Promise<unknown> {
    const start = this.#clock.monotonic();
    let response: AttemptResponse | undefined;
    try {
      response = (await next(call)) as AttemptResponse;
      if (response.regionError !== undefined) this.#count(regionErrorKind(response.regionError));
      return response;
    } catch (error) {
      this.#count(error instanceof RpcError ? `rpc ${error.status}` : error instanceof Error ? error.name : 'unknown');
      throw error;
    } finally {
      this.#record(call, this.#clock.monotonic() - start, workOf(response?.execDetailsV2));
    }
  }

  snapshot(): RequestStatsSnapshot {
    const commands = Object.fromEntries([...this.#commands].map(([name, stats]) => [name, { ...stats }]));
    const traffic = { ...this.#traffic };
    const crossZoneTraffic = { ...this.#crossZone };
    const errors = Object.fromEntries(this.#errors);
    return { commands, errors, traffic, crossZoneTraffic, slowest: this.#slowest, ...this.#work };
  }

  #count(kind: string): void {
    this.#errors.set(kind, (this.#errors.get(kind) ?? 0) + 1);
  }

  #record({ command, target, traffic }: RpcCall, durationMs: number, work: StoreWork): void {
    for (const sum of target.crossZone === true ? [this.#traffic, this.#crossZone] : [this.#traffic]) {
      sum.sent += traffic?.sent ?? 0;
      sum.received += traffic?.received ?? 0;
    }
    const stats = this.#commands.get(command.name) ?? { attempts: 0, durationMs: 0 };
    stats.attempts += 1;
    stats.durationMs += durationMs;
    this.#commands.set(command.name, stats);
    this.#work = mergeWork(this.#work, work);
    if (durationMs < (this.#slowest?.durationMs ?? 0)) return;
    const { storeId, regionId } = target;
    this.#slowest = { command: command.name, storeId, regionId, durationMs, ...work };
  }
}
