import type { SqlServer } from '@tikv-client/sql-session';
import type { DatabaseServer } from './database-server.js';

export interface SqlPlace {
  readonly server: SqlServer;
  readonly process: DatabaseServer;
}

/** A check on a real server. It throws if it fails. */
export interface SqlCase {
  readonly id: string;
  run(place: SqlPlace): Promise<void>;
}
