import { equalBytes, nextKey } from '@tikv-client/codec';
import type { TikvClient, Transaction } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { escapeBytes } from '../format/escape.js';
import { formatCount } from '../format/quantities.js';
import type { DumpPair } from './dump-format.js';
import { ExpectedPairs } from './expected-pairs.js';
import { expiryToleranceSeconds, nowSeconds } from './raw-pairs.js';
import { scanCurrent } from './scan-current.js';

/** The memory for the keys of a sparse restore. Above it, the read-back scans the range. */
const maxKeptBytes = 16 * 1024 * 1024;
/** The memory of a kept key, beyond its bytes. */
const keyOverheadBytes = 200;

/** Another client has deleted or changed keys of a restore, or written them first. Resuming cannot repair that. */
export class RestoreUndoneError extends CommandError {
  constructor(finding: string) {
    const advice =
      'Stop the other writers, and restore again to an empty range or with --overwrite. If applications may change restored keys, also add --allow-changes';
    super('failed', `the range was changed during the restore: ${finding}. ${advice}`);
  }
}

/**
 * Checks that the pairs of a restore stay in place. Each write depends on the pair before it, so that a suspended
 * restore stops if its range was emptied meanwhile. `readBack` then checks all pairs.
 */
export class RestoreCheck {
  readonly #context: Context;
  readonly #client: TikvClient;
  readonly #isRaw: boolean;
  readonly #expected = new ExpectedPairs();
  /** The keys of each write, if they are to be read back by key. */
  #batches: Uint8Array[][] | undefined;
  #keptBytes = 0;
  #first: DumpPair | undefined;
  #last: DumpPair | undefined;

  /** `isSparse`: the range may hold far more keys than the dump, so that a scan of it would be expensive. */
  constructor(
    context: Context,
    client: TikvClient,
    { isRaw, isSparse }: { readonly isRaw: boolean; readonly isSparse: boolean },
  ) {
    this.#context = context;
    this.#client = client;
    this.#isRaw = isRaw;
    this.#batches = isSparse ? [] : undefined;
  }

  /** Records the dump's next pairs, once they are in the target or have expired. */
  add(pairs: readonly DumpPair[]): void {
    for (const pair of pairs) this.#expected.expect(pair);
    for (const { key } of pairs) this.#keptBytes += key.length + keyOverheadBytes;
    if (this.#keptBytes > maxKeptBytes) this.#batches = undefined;
    if (pairs.length > 0) this.#batches?.push(pairs.map(({ key }) => Uint8Array.from(key)));
    this.#first ??= pairs[0];
    this.#last = pairs.at(-1) ?? this.#last;
  }

  /** Makes a transaction commit only if the last recorded pair is unchanged. */
  async fence(txn: Transaction): Promise<void> {
    if (this.#last === undefined) return;
    const { call } = this.#context;
    await this.#assertIntact(this.#last, await txn.get(this.#last.key, call));
    await txn.lockKeys([this.#last.key], call);
  }

  /** Throws if the last recorded pair has changed. */
  async checkLast(): Promise<void> {
    if (this.#last === undefined) return;
    const { call } = this.#context;
    const reader = this.#isRaw ? this.#client.raw : await this.#client.snapshot(call);
    await this.#assertIntact(this.#last, await reader.get(this.#last.key, call));
  }

  /** Reads the restored keys, and throws if a pair is missing that has not expired. Other keys are ignored. */
  async readBack(): Promise<void> {
    if (this.#first === undefined || this.#last === undefined) return;
    const { call, print } = this.#context;
    const range = { start: this.#first.key, end: nextKey(this.#last.key) };
    const scan = (): AsyncIterable<DumpPair> =>
      this.#isRaw ? this.#client.raw.scanIterator(range, call) : scanCurrent(this.#context, range);
    const pairs = this.#batches === undefined ? scan() : this.#readBatches(this.#batches);
    let count = 0;
    for await (const pair of pairs) {
      this.#expected.found(pair);
      count += 1;
      print.progress(() => `Reading back: ${formatCount(count, 'key')}`);
    }
    const missing = this.#expected.countMissing(await this.#expiredBySeconds());
    if (missing > 0)
      throw new RestoreUndoneError(`it lacks at least ${formatCount(missing, 'pair')} of the dump, deleted or changed`);
    // The scan does not see a deletion that happened while the command was suspended in it.
    await this.checkLast();
  }

  async *#readBatches(batches: readonly Uint8Array[][]): AsyncGenerator<DumpPair> {
    const { call } = this.#context;
    for (const keys of batches) {
      const values = await (this.#isRaw ? this.#client.raw : await this.#client.snapshot(call)).batchGet(keys, call);
      for (const [index, key] of keys.entries()) {
        const value = values[index];
        if (value !== undefined) yield { key, value };
      }
    }
  }

  async #assertIntact({ key, value, expiresAtSeconds }: DumpPair, stored: Uint8Array | undefined): Promise<void> {
    if (stored !== undefined && equalBytes(stored, value)) return;
    if (expiresAtSeconds !== undefined && expiresAtSeconds <= (await this.#expiredBySeconds())) return;
    throw new RestoreUndoneError(`${escapeBytes(key)} ${stored === undefined ? 'is gone' : 'has another value'}`);
  }

  /** Call it after a read. A key with an expiry up to the result may have expired before that read. */
  async #expiredBySeconds(): Promise<bigint> {
    return (await nowSeconds(this.#client, this.#context)) + expiryToleranceSeconds;
  }
}
