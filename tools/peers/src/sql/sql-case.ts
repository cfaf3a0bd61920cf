import type { SqlServer } from '@tikv-client/sql-session';
import type { DatabaseServer } from './database-server.js';

export interface SqlPlace {
  readonly server: SqlServer;
  readonly process: DatabaseServer;
}

/** Something that must hold on a real server. It throws when it does not. */
export interface SqlCase {
  readonly id: string;
  run(place: SqlPlace): Promise<void>;
}
