import { KeyExistsError } from 'tikv-client';
import type { TikvClient, Transaction } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { escapeBytes } from '../format/escape.js';
import { describePlace, placeOf } from '../format/place.js';
import { connectForWrite } from '../guard/check-write.js';
import { sendRawWrite } from '../guard/send-raw-write.js';
import { isolateLargePairs } from './blocks.js';
import { sizeOf } from './dump-format.js';
import type { DumpHeader, DumpPair, DumpPosition } from './dump-format.js';
import { expiryToleranceSeconds, nowSeconds, scanRaw } from './raw-pairs.js';
import { RemainingPairs } from './remaining-pairs.js';
import { RestoreCheck, RestoreUndoneError } from './restore-check.js';
import { scanCurrent } from './scan-current.js';

/** The flags that decide what a restore may change. */
export interface TargetFlags {
  readonly resume?: boolean;
  readonly overwrite?: boolean;
  readonly force?: boolean;
  readonly allowChanges?: boolean;
}

/**
 * The key range that a dump is restored to. Without `overwrite`, nothing is written until all existing data in the
 * range has matched the dump. The exception is a block whose missing raw keys are all about to expire.
 */
export class RestoreTarget {
  written = 0;
  /** The number of raw keys that were skipped because they have expired. */
  expired = 0;
  /** The size of those keys and their values. */
  expiredBytes = 0;
  hasSentWrites = false;
  readonly #context: Context;
  readonly #client: TikvClient;
  readonly #isRaw: boolean;
  /** Undefined with `overwrite`. */
  readonly #remaining: RemainingPairs | undefined;
  /** Undefined with `allowChanges`. */
  readonly #check: RestoreCheck | undefined;

  private constructor(
    context: Context,
    client: TikvClient,
    isRaw: boolean,
    flags: TargetFlags,
    remaining?: RemainingPairs,
  ) {
    this.#context = context;
    this.#client = client;
    this.#isRaw = isRaw;
    this.#remaining = remaining;
    this.#check =
      flags.allowChanges === true
        ? undefined
        : new RestoreCheck(context, client, { isRaw, isSparse: remaining === undefined });
  }

  /** Connects and runs the safety checks. Rejects if the range is not empty, unless a flag allows that. */
  static async open(context: Context, header: DumpHeader, flags: TargetFlags): Promise<RestoreTarget> {
    const raw = header.data === 'raw';
    const client = await connectForWrite(context, header, { raw, force: flags.force === true });
    if (flags.overwrite === true) return new RestoreTarget(context, client, raw, flags);
    const remaining = new RemainingPairs((raw ? scanRaw : scanCurrent)(context, header), (key) => {
      const found = `${escapeBytes(key)} in ${describePlace(placeOf(client))}`;
      const problem =
        flags.resume === true
          ? `cannot resume: the target range is not a partial restore of this dump, as it differs at ${found}. Add`
          : `the target range is not empty: it holds ${found}. Add --resume to continue an interrupted restore, or`;
      return new CommandError('unsafe', `${problem} --overwrite to replace the keys that the dump contains`);
    });
    if (flags.resume !== true) await remaining.assertNoMore();
    return new RestoreTarget(context, client, raw, flags, remaining);
  }

  /** Throws if the dump has a key with an expiry up to this position, and the cluster cannot expire keys. */
  checkCanStore({ hasExpiry }: DumpPosition): void {
    if (!hasExpiry || this.#client.apiVersion !== 'v1') return;
    const advice = 'Restore it to a cluster with API v2 or storage.enable-ttl';
    throw new CommandError('failed', `the dump has keys with a TTL, and this cluster cannot expire keys. ${advice}`);
  }

  /** Writes the pairs of the dump's next block that the target lacks, or all of them with `overwrite`. */
  async write(block: readonly DumpPair[]): Promise<void> {
    const missing = (await this.#remaining?.of(block, { allowGaps: this.#isRaw })) ?? block;
    if (this.#isRaw) {
      if (missing.length > 0) await this.#writeRaw(missing);
      return this.#check?.add(block);
    }
    this.#check?.add(block.slice(0, block.length - missing.length));
    for (const pairs of isolateLargePairs(missing)) await this.#commit(pairs);
  }

  /** Throws if the target had keys after the dump's last one, or no longer holds the dump's pairs. */
  async finish(): Promise<void> {
    await this.#remaining?.assertNoMore();
    await this.#check?.readBack();
  }

  async #commit(pairs: readonly DumpPair[]): Promise<void> {
    // An insert fails if another client has written the key since the range was compared.
    const method = this.#remaining === undefined ? 'put' : 'insert';
    this.hasSentWrites = true;
    const write = async (txn: Transaction): Promise<void> => {
      await this.#check?.fence(txn);
      for (const { key, value } of pairs) txn[method](key, value);
    };
    await this.#client.runTransaction(write, this.#context.call).catch((error: unknown) => {
      if (!(error instanceof KeyExistsError)) throw error;
      throw new RestoreUndoneError(`another client wrote ${escapeBytes(error.key)}`);
    });
    this.written += pairs.length;
    this.#check?.add(pairs);
  }

  async #writeRaw(pairs: readonly DumpPair[]): Promise<void> {
    await this.#check?.checkLast();
    const now = await nowSeconds(this.#client, this.#context);
    const live = pairs
      .map(({ key, value, expiresAtSeconds: at }) => ({ key, value, ttlSeconds: at === undefined ? at : at - now }))
      .filter(({ ttlSeconds }) => ttlSeconds === undefined || ttlSeconds > 0n);
    this.expired += pairs.length - live.length;
    this.expiredBytes += sizeOf(pairs) - sizeOf(live);
    if (live.length === 0) return;
    // A key that has not expired can be missing only from the last block that an interrupted restore reached.
    if (live.some(({ ttlSeconds }) => ttlSeconds === undefined || ttlSeconds > expiryToleranceSeconds)) {
      await this.#remaining?.assertNoMore();
    }
    this.hasSentWrites = true;
    await sendRawWrite(this.#context, async () => this.#client.raw.batchPut(live, this.#context.call));
    this.written += live.length;
  }
}
