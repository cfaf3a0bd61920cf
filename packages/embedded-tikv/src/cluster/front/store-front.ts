import type { Handlers, Listener, Server } from '@tikv-client/transport';
import { statusHandler } from './status-port.js';
import { storeHandlers } from './store-handlers.js';
import type { FindNeighbour } from './store-handlers.js';
import type { Store } from '../../store/store.js';
import type { FaultTable } from '../../faults/fault-table.js';

export interface StoreFrontOptions {
  readonly apiVersion: 1 | 2;
  readonly enableTtl: boolean;
  /** The addresses to bind. `generation` counts how often the store has moved, from 0. */
  readonly addressesOf: (generation: number) => { readonly rpc: string; readonly status: string };
}

/** A store's gRPC and status ports. They close with the store, and reopen at the same addresses if those are free. */
export class StoreFront {
  readonly #store: Store;
  readonly #listener: Listener;
  readonly #faults: FaultTable;
  readonly #findNeighbour: FindNeighbour;
  readonly #options: StoreFrontOptions;
  #servers: readonly Server[] = [];
  /** Closed servers that reserve the addresses until the store restarts. */
  #reserved: readonly Server[] = [];
  #generation = 0;
  #rpcAddress: string | undefined;
  #statusAddress: string | undefined;

  constructor(
    store: Store,
    options: StoreFrontOptions,
    deps: { readonly listener: Listener; readonly faults: FaultTable; readonly findNeighbour: FindNeighbour },
  ) {
    this.#store = store;
    this.#listener = deps.listener;
    this.#faults = deps.faults;
    this.#findNeighbour = deps.findNeighbour;
    this.#options = options;
  }

  /** `host:port` of gRPC. Empty before the first `open`. */
  get address(): string {
    return this.#rpcAddress ?? '';
  }

  get statusAddress(): string {
    return this.#statusAddress ?? '';
  }

  /** Forgets the addresses, so that the next `open` binds new addresses. */
  move(): void {
    this.#generation += 1;
    this.#rpcAddress = undefined;
    this.#statusAddress = undefined;
  }

  /** Swaps addresses with `other`, effective at the next `open`. */
  exchange(other: StoreFront): void {
    [this.#rpcAddress, other.#rpcAddress] = [other.#rpcAddress, this.#rpcAddress];
    [this.#statusAddress, other.#statusAddress] = [other.#statusAddress, this.#statusAddress];
    [this.#reserved, other.#reserved] = [other.#reserved, this.#reserved];
  }

  async open(): Promise<void> {
    const wanted = this.#options.addressesOf(this.#generation);
    const handlers = storeHandlers(this.#store, this.#faults, this.#findNeighbour);
    const rpc = await this.#listen(handlers, this.#rpcAddress, wanted.rpc);
    this.#servers = [rpc];
    const http = statusHandler(this.#store, this.#options.apiVersion, this.#options.enableTtl);
    const status = await this.#listen({ http }, this.#statusAddress, wanted.status);
    this.#servers = [rpc, status];
    this.#rpcAddress = rpc.address;
    this.#statusAddress = status.address;
    await this.#release();
  }

  /** With `isComingBack`, the addresses stay reserved for a restart. */
  async close({ isComingBack }: { readonly isComingBack: boolean }): Promise<void> {
    const servers = this.#servers;
    this.#servers = [];
    if (isComingBack) this.#reserved = [...this.#reserved, ...servers];
    await Promise.all(servers.map((server) => server.close({ keepAddress: isComingBack })));
    if (!isComingBack) await this.#release();
  }

  async #release(): Promise<void> {
    const reserved = this.#reserved;
    this.#reserved = [];
    await Promise.all(reserved.map((server) => server.close()));
  }

  /** Listens at the previous address, or at a new one if another program has taken it. */
  async #listen(handlers: Handlers, before: string | undefined, fallback: string): Promise<Server> {
    if (before !== undefined) {
      for (const prepare of [() => undefined, () => this.#release()]) {
        await prepare();
        const server = await this.#listener.listen(handlers, { address: before }).catch(() => undefined);
        if (server !== undefined) return server;
      }
    }
    return this.#listener.listen(handlers, { address: fallback });
  }
}
