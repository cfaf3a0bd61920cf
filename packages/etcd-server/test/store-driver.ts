import { createMemoryEngine } from '@tikv-client/engine';
import type { OrderedEngine } from '@tikv-client/engine';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import type { Caller } from '../src/store/auth/auth-table.js';
import { encodeCommand } from '../src/store/command.js';
import type { Command, CommandKind } from '../src/store/command.js';
import { EtcdStore } from '../src/store/etcd-store.js';
import type { StoreResult } from '../src/store/etcd-store.js';
import { engineFamilies } from '../src/store/store-space.js';

export const anonymous: Caller = { user: '', authRevision: 0 };

export function newEngine(): ReturnType<typeof createMemoryEngine> {
  return createMemoryEngine({ families: engineFamilies, packValues: true });
}

/** Feeds a store with entries, as a log would. */
export class StoreDriver {
  readonly store: EtcdStore;
  #index = 0n;
  term = 1n;

  private constructor(store: EtcdStore) {
    this.store = store;
    this.#index = store.appliedIndex;
  }

  static async open(
    engine: OrderedEngine = newEngine(),
    clock: Clock = systemClock,
    rereadOnCompaction = false,
  ): Promise<StoreDriver> {
    return new StoreDriver(await EtcdStore.open({ clock, engine, rereadOnCompaction }));
  }

  /** Applies the commands in one call of `apply`. `isAwaited` is true on the member that proposed them. */
  async applyAll(commands: readonly Command[], isAwaited = true): Promise<readonly StoreResult[]> {
    const entries = commands.map((command) => {
      this.#index += 1n;
      return { index: this.#index, term: this.term, data: encodeCommand(command), isAwaited };
    });
    return this.store.apply(entries);
  }

  async apply<Kind extends CommandKind>(
    kind: Kind,
    request: Command<Kind>['request'],
    caller = anonymous,
  ): Promise<StoreResult> {
    const [result] = await this.applyAll([{ kind, request, caller } as Command]);
    return result!;
  }
}
