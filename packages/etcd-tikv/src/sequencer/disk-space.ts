import type { Command } from '@tikv-client/etcd-server/internal';
import { footprintOf } from '@tikv-client/etcd-server/internal/state';
import type { Clock, Logger } from '@tikv-client/runtime';
import type { RpcInterceptor } from 'tikv-client';

/** `kvrpcpb.DiskFullOpt.AllowedOnAlmostFull`. */
const allowedOnAlmostFull = 1;
/** A leader with a full disk rejects a write, and then hands its region to a store with space. This is its time for that. */
const transferMs = 2000;
/** The pause between attempts on full disks. Each attempt leaves rollback records in the reserved space. */
const pauseMs = 1000;

/** Returns whether etcd rejects a command under its NOSPACE alarm. */
export function addsData(command: Command): boolean {
  if (command.kind === 'txn') return footprintOf(command, () => true).puts.length > 0;
  return command.kind === 'put' || command.kind === 'leaseGrant';
}

/** TiKV has rejected a batch for lack of disk space. */
export class DiskFullError extends Error {
  override readonly name = 'DiskFullError';
}

/**
 * Intercepts the prewrites of one batch. It sets `diskFullOpt`, because the transaction begins before its commands are
 * known. It also fails the commit on a full disk, where the TiKV client would wait for space and block all other writes.
 */
export class DiskGuard implements RpcInterceptor {
  readonly name = 'disk-guard';
  /** Whether the batch may use TiKV's reserved space. */
  mayUseReserve = false;

  readonly intercept: RpcInterceptor['intercept'] = async (call, next) => {
    if (call.command.name !== 'KvPrewrite') return next(call);
    let request = call.request as { readonly context?: object };
    if (this.mayUseReserve) request = { ...request, context: { ...request.context, diskFullOpt: allowedOnAlmostFull } };
    const response = (await next({ ...call, request })) as { regionError?: { diskFull?: object; message: string } };
    if (response.regionError?.diskFull !== undefined) throw new DiskFullError(response.regionError.message);
    return response;
  };
}

/** A run of batches that TiKV has rejected for lack of space. Times are monotonic milliseconds. */
class Shortage {
  #run: { readonly since: number; readonly until: number } | undefined;

  get hasBegun(): boolean {
    return this.#run !== undefined;
  }

  /** Whether it has lasted too long for a leader transfer to end it. */
  get isConfirmed(): boolean {
    return this.#run !== undefined && this.#run.until - this.#run.since >= transferMs;
  }

  /** Whether it is too early to try again. */
  isPaused(now: number): boolean {
    return this.isConfirmed && now - this.#run!.until < pauseMs;
  }

  rejected(now: number): void {
    this.#run = { since: this.#run?.since ?? now, until: now };
  }

  end(): void {
    this.#run = undefined;
  }
}

/** What a sequencer has learnt about TiKV's disks from the outcomes of its batches. */
export class DiskSpace {
  readonly #clock: Clock;
  readonly #logger: Logger;
  /** Of the batches that add data. */
  readonly #data = new Shortage();
  /** Of the others, which may use the reserved space. */
  readonly #reserve = new Shortage();

  constructor({ clock, logger }: { readonly clock: Clock; readonly logger: Logger }) {
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Whether TiKV rejected the last batch that added data. */
  get isShort(): boolean {
    return this.#data.hasBegun;
  }

  /** Whether commands that add data are rejected without an attempt. */
  get rejectsData(): boolean {
    return this.#data.isPaused(this.#clock.monotonic()) || this.rejectsAll;
  }

  /** Whether even a heartbeat is not worth an attempt. */
  get rejectsAll(): boolean {
    return this.#reserve.isPaused(this.#clock.monotonic());
  }

  /** Records a rejected batch. */
  rejected(hasData: boolean, { message: error }: DiskFullError): void {
    const shortage = hasData ? this.#data : this.#reserve;
    const wasConfirmed = shortage.isConfirmed;
    shortage.rejected(this.#clock.monotonic());
    if (wasConfirmed || !shortage.isConfirmed) return;
    const rejected = hasData ? 'puts and lease grants' : 'all writes';
    const remedy = hasData ? 'add space to TiKV, or delete keys and compact' : 'add space to TiKV';
    this.#logger.warn(`TiKV is out of disk space; rejecting ${rejected}`, { error, remedy });
  }

  /** Records a committed batch. */
  committed(hasData: boolean): void {
    this.#reserve.end();
    if (!hasData) return;
    if (this.#data.isConfirmed) this.#logger.info('TiKV has disk space again');
    this.#data.end();
  }
}
