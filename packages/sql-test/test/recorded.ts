import { readFileSync } from 'node:fs';
import { parseRecording } from '@tikv-client/sql-session';
import type { Recording } from '@tikv-client/sql-session';

/** What a server answered to the suites; `npm run peers sql-suites mysql-suites` with PEERS_RECORD=1 writes it anew. */
export function recordingOf(server: 'mariadb-10.11' | 'mysql-9.6'): Recording {
  const file = new URL(`recordings/${server}.jsonl`, import.meta.url);
  return parseRecording(readFileSync(file, 'utf8'));
}
