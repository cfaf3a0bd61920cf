import { readFileSync } from 'node:fs';
import { parseRecording } from '@tikv-client/sql-session';
import type { Recording } from '@tikv-client/sql-session';

/**
 * Loads a server's recorded responses to the suites. To record them again, run `npm run peers sql-suites mysql-suites`
 * with PEERS_RECORD=1. TiDB's hold a selection, recorded with `tikv-harness run --tests IDS --record FILE`.
 */
export function recordingOf(server: 'mariadb-10.11' | 'mysql-9.6' | 'tidb-unistore' | 'tidb-held-changes'): Recording {
  const file = new URL(`recordings/${server}.jsonl`, import.meta.url);
  return parseRecording(readFileSync(file, 'utf8'));
}
