import type { StoreConnection } from './store-connection.js';

/** One side of a comparison: a cluster with one store. */
export interface ComparedStore {
  /** What reports call it. */
  readonly name: string;
  readonly connection: StoreConnection;
  /** Returns why the latest request has panicked the store, if it has, and makes the store serve again. */
  recover(hasRpcFailed: boolean): Promise<string | undefined>;
  close(): Promise<void>;
}
