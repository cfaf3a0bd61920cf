import { createHash } from 'node:crypto';
import { PdError, TxnAbortedByGcError } from 'tikv-client';
import type { CallOptions, TikvClient, Timer } from 'tikv-client';
import type { Context } from '../context/context.js';
import { toJson } from '../format/escape.js';
import type { DumpHeader } from './dump-format.js';

const pdTimeoutMs = 5000;
const maxRenewalIntervalMs = 60_000;

/**
 * Holds garbage collection back at a dump's timestamp. It is a service safe point, which every PD has and TiDB respects, and also
 * a GC barrier in a keyspace with its own safe point. Both expire, so a dump that is never resumed does not block GC forever.
 */
export class SnapshotProtection {
  readonly #client: TikvClient;
  readonly #context: Context;
  readonly #id: string;
  readonly #timestamp: bigint;
  readonly #ttlMs: number;
  #barrierScope: { readonly keyspaceId: number } | undefined;
  #timer: Timer | undefined;
  #renewal: Promise<void> | undefined;
  #isStopped = false;

  constructor(client: TikvClient, context: Context, header: DumpHeader, ttlMs: number) {
    this.#client = client;
    this.#context = context;
    // The id follows from the header, so a resumed dump takes over the protection of its first run.
    const scope = toJson([header.keyspace, [...header.start], [...header.end]]);
    this.#id = `tikv-dump-${header.timestamp}-${createHash('sha256').update(scope).digest('hex').substring(0, 8)}`;
    this.#timestamp = header.timestamp;
    this.#ttlMs = ttlMs;
  }

  /** Registers the protection and keeps renewing it. Rejects with `TxnAbortedByGcError` if GC has passed the timestamp. */
  async start(): Promise<void> {
    this.#barrierScope = await this.#keyspaceWithOwnGc();
    await this.#register(this.#context.call);
    this.#schedule();
  }

  /** Stops renewing. The protection stays until it expires. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#timer?.cancel();
    await this.#renewal;
  }

  /** Removes the protection. A failure is only a warning, because the protection expires. */
  async release(): Promise<void> {
    await this.stop();
    const { pd } = this.#client;
    const call = { timeoutMs: pdTimeoutMs };
    try {
      await pd.updateServiceGcSafePoint({ serviceId: this.#id, safePoint: this.#timestamp, ttlSeconds: 0n }, call);
      if (this.#barrierScope !== undefined) await pd.gcBarriers.remove(this.#id, this.#barrierScope, call);
    } catch (error) {
      this.#context.print.warn(`${this.#id} holds back garbage collection until it expires: ${String(error)}`);
    }
  }

  async #register(call: CallOptions): Promise<void> {
    const { pd } = this.#client;
    const timestamp = this.#timestamp;
    const ttlSeconds = BigInt(Math.ceil(this.#ttlMs / 1000));
    const lowest = await pd.updateServiceGcSafePoint({ serviceId: this.#id, safePoint: timestamp, ttlSeconds }, call);
    if (lowest > timestamp) throw new TxnAbortedByGcError(timestamp, lowest);
    if (this.#barrierScope === undefined) return;
    await pd.gcBarriers.set({ id: this.#id, timestamp, ttlSeconds }, this.#barrierScope, call);
  }

  /** A timer renews the protection, because the dump itself can wait on a slow pipe for longer than the TTL. */
  #schedule(): void {
    if (this.#isStopped) return;
    const { clock, print, signal } = this.#context;
    this.#timer = clock.setTimer(Math.min(this.#ttlMs / 4, maxRenewalIntervalMs), () => {
      this.#renewal = this.#register({ signal, timeoutMs: pdTimeoutMs })
        .catch((error: unknown) => {
          if (!signal.aborted) print.warn(`cannot renew the snapshot's GC protection: ${String(error)}`);
        })
        .then(() => this.#schedule());
    });
  }

  async #keyspaceWithOwnGc(): Promise<{ keyspaceId: number } | undefined> {
    const keyspaceId = this.#client.keyspace?.id;
    if (keyspaceId === undefined) return undefined;
    try {
      const state = await this.#client.pd.getGcState(keyspaceId, this.#context.call);
      return state?.isKeyspaceLevelGc === true ? { keyspaceId } : undefined;
    } catch (error) {
      if (error instanceof PdError && error.kind === 'unimplemented') return undefined;
      throw error;
    }
  }
}
