import type { OrderedEngine } from '@tikv-client/engine';
import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { mvccpb } from '@tikv-client/etcd-proto';
import type { SimulatedClock } from '@tikv-client/runtime';
import type { ScriptArgs } from '@tikv-client/simulator';
import { keyRange } from '../../src/store/mvcc/key-range.js';
import { decodeRevisionKey } from '../../src/store/mvcc/revision.js';
import { Refusal } from '../../src/store/etcd-errors.js';
import { WatchHub } from '../../src/store/watch/watch-hub.js';
import { StoreDriver } from '../store-driver.js';
import { ScriptWatcher } from './script-watcher.js';

/** A store with watchers, for scripts. Each command prints lines, or `ok` if it has no output. */
export class StoreWorld {
  readonly #clock: SimulatedClock;
  readonly #driver: StoreDriver;
  readonly #hub: WatchHub;
  readonly #watchers = new Map<string, ScriptWatcher>();

  private constructor(clock: SimulatedClock, driver: StoreDriver) {
    const { store } = driver;
    this.#clock = clock;
    this.#driver = driver;
    const compactRevision = (): number => store.state.keys.compactRevision;
    const failed = (error: unknown): never => {
      throw error;
    };
    const { state } = store;
    this.#hub = new WatchHub({ history: () => store.history(), clock, compactRevision, failed }, state.keys.revision);
    store.observe({
      changed: (_revision, changes) => this.#hub.changed(changes),
      applied: () => this.#hub.flush(),
      restored: () => this.#hub.restored(store.state.keys.revision),
      compacted: () => this.#hub.compacted(),
      leaseGranted: () => undefined,
      leaseRevoked: () => undefined,
      assigned: () => undefined,
      revoked: () => undefined,
    });
  }

  /** Opens a world on an empty engine that freezes the clock while it works. */
  static async open(engine: OrderedEngine, clock: SimulatedClock): Promise<StoreWorld> {
    return new StoreWorld(clock, await StoreDriver.open(engine, clock));
  }

  async close(): Promise<void> {
    await this.#clock.runUntil(this.#driver.store.close());
  }

  async run(name: string, args: ScriptArgs): Promise<string> {
    try {
      // History is read over several event-loop iterations.
      if (name === 'events') await this.#clock.settle();
      const lines = (await this.#clock.runUntil(this.#perform(name, args)))!;
      return lines.length === 0 ? 'ok' : lines.join('\n');
    } catch (error) {
      if (error instanceof Refusal) return error.message;
      throw error;
    }
  }

  async #perform(name: string, args: ScriptArgs): Promise<string[]> {
    const driver = this.#driver;
    const [first = '', second = ''] = args.positional;
    const range = { key: bytes(first), rangeEnd: bytes(second) };
    switch (name) {
      case 'put': {
        const lease = args.uint('lease');
        return errorLines(await driver.apply('put', { ...put, key: bytes(first), value: bytes(second), lease }));
      }
      case 'delete':
        return errorLines(await driver.apply('deleteRange', { ...range, prevKv: false }));
      case 'compact': {
        const result = await driver.apply('compact', { revision: BigInt(first), physical: true });
        await driver.store.compacted();
        return errorLines(result);
      }
      case 'range': {
        const revision = args.uint('rev');
        const request = rpc.RangeRequest.fromPartial({ ...range, revision, limit: args.uint('limit') });
        return (await driver.store.range(request)).kvs.map(describe);
      }
      case 'records':
        return this.#records();
      case 'lease':
        return errorLines(await driver.apply('leaseGrant', { ID: BigInt(first), TTL: 10n }));
      case 'revoke':
        return errorLines(await driver.apply('leaseRevoke', { ID: BigInt(first) }));
      case 'expire':
        return errorLines(await driver.apply('expireLease', { ID: BigInt(first), term: args.uint('term') }));
      case 'checkpoint': {
        const checkpoints = [{ ID: BigInt(first), remainingTTL: BigInt(second) }];
        return errorLines(await driver.apply('leaseCheckpoint', { term: args.uint('term'), checkpoints }));
      }
      case 'remaining':
        return [String(driver.store.state.leases.get(BigInt(first))?.remainingTtl)];
      case 'term':
        driver.term = BigInt(first);
        return [];
      case 'restore':
        await this.#restore(args);
        return [];
      default:
        return this.#watch(name, args);
    }
  }

  async #watch(name: string, args: ScriptArgs): Promise<string[]> {
    const [watcherName = '', start = '', end = ''] = args.positional;
    if (name === 'watch') {
      const watcher = new ScriptWatcher();
      this.#watchers.set(watcherName, watcher);
      const startRevision = Number(args.uint('from'));
      const options = { range: keyRange(bytes(start), bytes(end)), startRevision };
      const { revision } = this.#driver.store.state.keys;
      this.#hub.watch({ ...options, withoutPuts: false, withoutDeletes: false }, watcher, revision);
      return [];
    }
    const watcher = this.#watchers.get(watcherName);
    if (watcher === undefined) throw new Error(`unknown command ${name}, or no watcher ${watcherName}`);
    switch (name) {
      case 'events':
        return watcher.take();
      case 'block':
        watcher.isBlocked = true;
        return [];
      case 'unblock':
        watcher.isBlocked = false;
        this.#hub.resume();
        return [];
      default:
        throw new Error(`unknown command ${name}`);
    }
  }

  /** Lists the engine's records, by revision. */
  async #records(): Promise<string[]> {
    const lines: string[] = [];
    await this.#driver.store.records().iterate({ family: 'key' }, (key) => {
      const { main, sub, tombstone } = decodeRevisionKey(key);
      lines.push(`${main}/${sub}${tombstone ? ' deleted' : ''}`);
    });
    return lines;
  }

  /** Restores a snapshot of a store that has continued from the same history. */
  async #restore(args: ScriptArgs): Promise<void> {
    const other = await StoreDriver.open();
    const { index, chunks } = this.#driver.store.snapshot();
    await other.store.restore(index, chunks);
    for (const name of ['a', 'b', 'c']) {
      const value = args.text(name);
      if (value !== undefined) await other.apply('put', { ...put, key: bytes(name), value: bytes(value) });
    }
    const newer = other.store.snapshot();
    await this.#driver.store.restore(newer.index, newer.chunks);
  }
}

const put = rpc.PutRequest.fromPartial({});

function errorLines(result: object): string[] {
  return result instanceof Refusal ? [result.message] : [];
}

function describe({ key, value, createRevision, modRevision, version }: mvccpb.KeyValue): string {
  return `${Buffer.from(key).toString()}=${Buffer.from(value).toString()} ${createRevision}/${modRevision}/${version}`;
}

function bytes(text: string): Uint8Array {
  return Buffer.from(text);
}
