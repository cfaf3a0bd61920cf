import { equal, match, ok } from 'node:assert/strict';
import { openSqlServer } from '@tikv-client/sql-session';
import { runSqlWorkload, sqlBank, sqlWorkloads } from '@tikv-client/sql-test/suites';
import type { RunSqlWorkloadOptions, SqlWorkload, SqlWorkloadResult } from '@tikv-client/sql-test/suites';
import { DatabaseServer } from './database-server.js';
import type { DatabaseProduct } from './database-server.js';
import type { SqlCase } from './sql-case.js';

/** The settings that each server needs for the workloads' invariants to hold. */
const strict: Readonly<Record<DatabaseProduct, RunSqlWorkloadOptions>> = {
  mariadb: { prepare: ['SET SESSION innodb_snapshot_isolation = ON'] },
  mysql: { prepare: ['SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE'] },
};

function findingsOf({ invariants }: SqlWorkloadResult): string {
  return invariants.flatMap(({ findings }) => findings).join('\n');
}

/**
 * Creates a case that runs a workload on the shared server. It expects a violation that matches `finding`, or no
 * violation if `finding` is undefined.
 */
function judged(id: string, make: () => SqlWorkload, options: RunSqlWorkloadOptions, finding?: RegExp): SqlCase {
  return {
    id,
    async run({ server }) {
      const result = await runSqlWorkload(server, make(), options);
      // At least a thousand operations are attempted, but many fail with conflicts.
      ok(result.operations.done > 100, `only ${result.operations.done} operations were done`);
      if (finding === undefined) equal(findingsOf(result), '');
      else match(findingsOf(result), finding);
    },
  };
}

/** Kills the server during a workload, and restarts it on its data. */
async function killed(product: DatabaseProduct, flushAtCommit: 0 | 1): Promise<SqlWorkloadResult> {
  await using process = await DatabaseServer.start({ product, flushAtCommit });
  await using server = await openSqlServer(process.url);
  let restarted: Promise<void> | undefined;
  const result = await runSqlWorkload(server, sqlWorkloads['set']!(), {
    operations: 3_000,
    onProgress(operations) {
      if (operations === 2_000) restarted = process.kill().then(() => process.restart());
    },
  });
  await restarted;
  return result;
}

export const workloadCases = (product: DatabaseProduct): readonly SqlCase[] => [
  ...Object.entries(sqlWorkloads).map(([name, make]) => judged(`workload ${name}`, make, strict[product])),
  // InnoDB's REPEATABLE READ is weaker than snapshot isolation, and the checker must detect that.
  judged(
    'REPEATABLE READ is no snapshot isolation',
    sqlWorkloads['append']!,
    { operations: 3_000 },
    /internal|G-single|lost/,
  ),
  judged('a bank without locks loses money', () => sqlBank({ locks: false }), {}, /money not conserved/),
  judged('a bank without locks conserves money if conflicts are rejected', () => sqlBank({ locks: false }), {
    ...strict[product],
    operations: 2_000,
  }),
  {
    id: 'commits that are not flushed are lost with the server',
    async run() {
      // The server writes its log once a second, so a crash just after such a write loses nothing.
      let findings = '';
      for (let crashes = 0; crashes < 5 && findings === ''; crashes++) findings = findingsOf(await killed(product, 0));
      match(findings, /acknowledged rows lost/);
    },
  },
  {
    id: 'flushed commits survive a crash',
    async run() {
      const result = await killed(product, 1);
      equal(findingsOf(result), '');
      ok(result.operations.unknown > 0, 'no client was interrupted');
    },
  },
];
