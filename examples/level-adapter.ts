// An `abstract-level` database in TiKV, for programs and libraries that are written for LevelDB.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { AbstractIterator, AbstractLevel, AbstractSnapshot } from 'abstract-level';
import type { AbstractDatabaseOptions, AbstractIteratorOptions } from 'abstract-level';
import { createTikvClient } from 'tikv-client';
import type { Snapshot, TikvClient } from 'tikv-client';

type Operation = { type: 'put'; key: Buffer; value: Buffer } | { type: 'del'; key: Buffer };
type ReadOptions = { snapshot?: unknown };
type ScanOptions = AbstractIteratorOptions<Buffer, Buffer>;

/**
 * Stores its entries as transactional keys under `name` and a zero byte. The client needs `txn.allowEmptyValues`, and stays
 * open when the database closes.
 */
export class TikvLevel<K = string, V = string> extends AbstractLevel<Buffer, K, V> {
  readonly #client: TikvClient;
  readonly #prefix: Buffer;
  /** Settles when all snapshots that were requested so far have their timestamps. */
  #snapshotsTaken: Promise<unknown> = Promise.resolve();

  constructor(client: TikvClient, name: string, options?: AbstractDatabaseOptions<K, V>) {
    super({ encodings: { buffer: true }, has: true, explicitSnapshots: true, permanence: true }, options);
    this.#client = client;
    this.#prefix = Buffer.from(`${name}\0`);
  }

  async _getMany(keys: Buffer[], options: ReadOptions): Promise<(Buffer | undefined)[]> {
    const stored = keys.map((key) => Buffer.concat([this.#prefix, key]));
    const view = this.#view(options);
    const values = await (await view.snapshot).batchGet(stored).finally(() => view.release());
    return values.map((value) => value && Buffer.from(value));
  }

  async _get(key: Buffer, options: ReadOptions): Promise<Buffer | undefined> {
    return (await this._getMany([key], options))[0];
  }

  async _hasMany(keys: Buffer[], options: ReadOptions): Promise<boolean[]> {
    return (await this._getMany(keys, options)).map((value) => value !== undefined);
  }

  async _has(key: Buffer, options: ReadOptions): Promise<boolean> {
    return (await this._get(key, options)) !== undefined;
  }

  async _batch(operations: Operation[]): Promise<void> {
    // Level's snapshots are synchronous, but a timestamp comes from PD. A later write must not overtake it.
    await this.#snapshotsTaken;
    await this.#client.runTransaction(async (txn) => {
      for (const operation of operations) {
        const key = Buffer.concat([this.#prefix, operation.key]);
        if (operation.type === 'put') txn.put(key, operation.value);
        else txn.delete(key);
      }
    });
  }

  _put(key: Buffer, value: Buffer): Promise<void> {
    return this._batch([{ type: 'put', key, value }]);
  }

  _del(key: Buffer): Promise<void> {
    return this._batch([{ type: 'del', key }]);
  }

  /** Deletes in batches, so it is not atomic. `txn.deleteRange` is faster, but would also remove the keys from snapshots. */
  async _clear(options: ScanOptions): Promise<void> {
    const entries = this.iterator<Buffer, Buffer>({ ...options, keyEncoding: 'buffer', values: false });
    try {
      for (let page; (page = await entries.nextv(1000)).length > 0;)
        await this._batch(page.map(([key]) => ({ type: 'del', key })));
    } finally {
      await entries.close();
    }
  }

  _iterator(options: ScanOptions): TikvIterator {
    return new TikvIterator(this, options, this.#prefix, this.#view(options));
  }

  _snapshot(options: object): TikvSnapshot {
    return new TikvSnapshot(options, this.#view({}));
  }

  /** Returns the caller's explicit snapshot, or takes a new one. Until it is released, it holds back garbage collection. */
  #view(options: ReadOptions): View {
    if (options.snapshot instanceof TikvSnapshot) return { snapshot: options.snapshot.view.snapshot, release() {} };
    const snapshot = this.#client.snapshot({ cache: false });
    this.#snapshotsTaken = Promise.allSettled([this.#snapshotsTaken, snapshot]).then(() => undefined);
    return { snapshot, release: () => void snapshot.then((taken) => taken.release()).catch(() => undefined) };
  }
}

interface View {
  readonly snapshot: Promise<Snapshot>;
  release(): void;
}

// The package's types leave out this constructor's parameter.
class TikvSnapshot extends (AbstractSnapshot as new (options: object) => AbstractSnapshot) {
  readonly view: View;

  constructor(options: object, view: View) {
    super(options);
    this.view = view;
  }

  async _close(): Promise<void> {
    this.view.release();
  }
}

class TikvIterator extends AbstractIterator<unknown, Buffer, Buffer> {
  readonly #options: ScanOptions;
  readonly #prefix: Buffer;
  readonly #view: View;
  readonly #bounds: { readonly start: Buffer; readonly end: Buffer };
  /** The part of `#bounds` that is left after a seek. */
  #range: { readonly start: Buffer; readonly end: Buffer };
  #pairs: ReturnType<Snapshot['scanIterator']> | undefined;

  constructor(db: unknown, options: ScanOptions, prefix: Buffer, view: View) {
    super(db, options);
    this.#options = options;
    this.#prefix = prefix;
    this.#view = view;
    const { gt, gte, lt, lte } = options;
    // TiKV's ranges include their start and exclude their end.
    const start = this.#at(gte) ?? this.#after(gt) ?? prefix;
    const end = this.#after(lte) ?? this.#at(lt) ?? Buffer.from(prefix).fill(1, prefix.length - 1);
    this.#bounds = this.#range = { start, end };
  }

  async _next(): Promise<[Buffer, Buffer] | undefined> {
    if (this.#range.start.compare(this.#range.end) >= 0) return undefined;
    const { reverse, values } = this.#options;
    const snapshot = await this.#view.snapshot;
    const options = { keyOnly: values === false, ...(this.limit < Infinity && { limit: this.limit }) };
    this.#pairs ??= snapshot[reverse ? 'reverseScanIterator' : 'scanIterator'](this.#range, options);
    const { done, value: pair } = await this.#pairs.next();
    return done ? undefined : [Buffer.from(pair.key.subarray(this.#prefix.length)), Buffer.from(pair.value)];
  }

  _seek(target: Buffer): void {
    void this.#pairs?.return?.();
    this.#pairs = undefined;
    const { start, end } = this.#bounds;
    const key = this.#at(target)!;
    if (key.compare(start) < 0 || key.compare(end) >= 0) this.#range = { start, end: start };
    else this.#range = this.#options.reverse ? { start, end: this.#after(target)! } : { start: key, end };
  }

  async _close(): Promise<void> {
    await this.#pairs?.return?.();
    this.#view.release();
  }

  #at(key: Buffer | undefined): Buffer | undefined {
    return key && Buffer.concat([this.#prefix, key]);
  }

  #after(key: Buffer | undefined): Buffer | undefined {
    return key && Buffer.concat([this.#prefix, key, Buffer.of(0)]);
  }
}

export async function main(print: (line: string) => void): Promise<void> {
  await using cluster = await createEmbeddedCluster({ stores: 1 });
  await using client = await createTikvClient({ pd: cluster.pdEndpoints, txn: { allowEmptyValues: true } });
  const db = new TikvLevel(client, 'shop');
  const stock = db.sublevel<string, number>('stock', { valueEncoding: 'json' });
  await stock.batch([
    { type: 'put', key: 'apples', value: 5 },
    { type: 'put', key: 'pears', value: 2 },
  ]);

  const before = stock.iterator();
  await stock.del('apples');
  print(`the iterator's snapshot: ${(await before.all()).join(' ')}`);
  print(`now: ${(await stock.iterator().all()).join(' ')}`);
  await db.close();
}
