import type { SqlServer } from '@tikv-client/sql-session';
import type { Verdict } from '../runner/peer-result.js';
import type { DatabaseServer } from './database-server.js';

export interface SqlPlace {
  readonly server: SqlServer;
  readonly process: DatabaseServer;
}

export interface TwoPlaces {
  readonly mariadb: SqlPlace;
  readonly mysql: SqlPlace;
  readonly folder: string;
}

/** A check on a real server. It throws if it fails. */
export interface SqlCase<Place = SqlPlace> {
  readonly id: string;
  run(place: Place): Promise<void>;
}

export async function judge<Place>(one: SqlCase<Place>, place: Place): Promise<Verdict> {
  const { id } = one;
  try {
    await one.run(place);
    return { id, outcome: 'passed' };
  } catch (error) {
    return { id, outcome: 'failed', detail: error instanceof Error ? error.message : String(error) };
  }
}
