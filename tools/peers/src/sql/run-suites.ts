import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatRecording, openSqlServer, parseRecording, recordServer, replayServer } from '@tikv-client/sql-session';
import type { SqlServer } from '@tikv-client/sql-session';
import { compareRuns, runTest } from '@tikv-client/sql-test';
import type { RunComparison, TestResult } from '@tikv-client/sql-test';
import { suiteTests } from '@tikv-client/sql-test/suites';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { peersFolder } from '../runner/toolchains.js';
import { DatabaseServer } from './database-server.js';
import type { DatabaseProduct } from './database-server.js';

/** The version of each server on which its table of expected results was recorded. */
const measured = { mariadb: 'mariadb-10.11', mysql: 'mysql-9.6' } as const satisfies Record<DatabaseProduct, string>;

/** The path of the reviewed table of expected results: each test's number of assertions, or that it was skipped. */
const expectationsOf = (product: DatabaseProduct): string => join(peersFolder, `cases/sql/${measured[product]}.json`);
/** The path of the recording that the harness replays in its own tests. */
const recordingOf = (product: DatabaseProduct): string =>
  join(peersFolder, `../../packages/sql-test/test/recordings/${measured[product]}.jsonl`);

type Expected = Readonly<Record<string, number | 'skipped'>>;

/**
 * Runs the harness's suites on a real server. Each result must match the server's table. PEERS_RECORD=1 rewrites the
 * table and the recording.
 */
export async function runSuites(product: DatabaseProduct): Promise<PeerResult> {
  await using process_ = await DatabaseServer.start({ product });
  await using server = await openSqlServer(process_.url);
  const recorded = recordServer(server, { seed: '1', scale: 1 });
  const results = await runAll(recorded.server);
  if (process.env['PEERS_RECORD'] === '1') {
    const table = Object.fromEntries(results.map((one) => [one.id, cameTo(one)]));
    writeFileSync(expectationsOf(product), `${JSON.stringify(table, null, 1)}\n`);
    writeFileSync(recordingOf(product), formatRecording(recorded.recording()));
  }
  const expected = JSON.parse(readFileSync(expectationsOf(product), 'utf8')) as Expected;
  const before = replayServer(parseRecording(readFileSync(recordingOf(product), 'utf8')));
  const comparison = compareRuns(
    { server: before.version, tests: await runAll(before) },
    { server: server.version, tests: results },
  );
  return {
    ...summary(
      { name: product, about: '' },
      server.version.split('-')[0] ?? '',
      results.map((result) => judge(result, expected)),
    ),
    notes: [describeComparison(comparison)],
  };
}

/** Runs the suites on the TiDB at TIDB_URL. No distribution packages a TiDB that could be started here. */
export async function runSuitesOnTidb(): Promise<PeerResult> {
  const url = process.env['TIDB_URL'];
  const about = { name: 'tidb', about: '' };
  if (url === undefined)
    return summary(about, '-', [{ id: 'tidb', outcome: 'skipped', reason: 'TIDB_URL does not name a TiDB' }]);
  await using server = await openSqlServer(url);
  const results = await runAll(server);
  return {
    // Use the product that the server reports, because the URL can point to any MySQL-compatible server.
    ...summary(
      { name: server.product, about: '' },
      server.version,
      results.map((result) => judge(result)),
    ),
    notes: [
      `to see the statements of a test: tikv-harness run --tests ID --target ${server.address} --report tidb.html`,
    ],
  };
}

/**
 * Describes how the responses differ from the recording. Whether a statement waited for a lock is ignored, because a
 * replay may end a wait as soon as it is observed.
 */
function describeComparison({ changes, answers }: RunComparison): string {
  const bare = (answer: string): string => answer.replaceAll('waits, then ', '');
  const others = changes.filter((change) => change.answers.some(({ before, now }) => bare(before) !== bare(now)));
  if (others.length === 0) return `all ${answers} responses match the recording`;
  return `responses that differ from the recording: ${others.map(({ id }) => id).join(', ')}`;
}

async function runAll(server: SqlServer): Promise<TestResult[]> {
  const results: TestResult[] = [];
  for (const test of suiteTests) results.push(await runTest(test, server));
  return results;
}

function cameTo({ outcome, assertions }: TestResult): number | 'skipped' {
  return outcome === 'skipped' ? 'skipped' : assertions;
}

function judge(result: TestResult, expected?: Expected): Verdict {
  const { id, outcome, reason = '' } = result;
  if (outcome === 'failed')
    return reason.includes('(known server bug: ')
      ? { id, outcome: 'skipped', reason }
      : { id, outcome, detail: reason };
  if (expected !== undefined && cameTo(result) !== expected[id])
    return { id, outcome: 'failed', detail: `got ${cameTo(result)}, expected ${expected[id]}` };
  return outcome === 'skipped' ? { id, outcome, reason } : { id, outcome };
}
