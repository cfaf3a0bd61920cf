import { ok } from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSqlServer } from '@tikv-client/sql-session';
import type { OrderGroup } from '@tikv-client/sql-test';
import { summary } from '../runner/peer-result.js';
import type { PeerResult } from '../runner/peer-result.js';
import { cacheFolder } from '../runner/toolchains.js';
import { DatabaseServer } from './database-server.js';
import type { DatabaseOptions } from './database-server.js';
import { failsInLastLine } from './run-changes.js';
import { harnessFolder } from './run-harness.js';
import type { HarnessResult } from './run-harness.js';
import { judge } from './sql-case.js';

const name = 'sql-fuzz-one-server';
const durationMs = 600_000;
const maxGroups = 10;
const servers: Readonly<Record<string, DatabaseOptions>> = {
  myrocks: { hasMyRocks: true },
  mysql: { product: 'mysql' },
  mariadb: {},
};

/** Runs `fuzz` with new seeds on three servers side by side. The findings stay in the cache folder. */
export async function runOneServerFuzz(): Promise<PeerResult> {
  const seed = randomInt(1_000_000);
  const runs = await Promise.allSettled(Object.keys(servers).map((server) => fuzz(server, seed)));
  const found = runs.map((run) => {
    if (run.status === 'rejected') throw run.reason;
    return run.value;
  });
  const kinds = new Set(found.flatMap((groups) => [...groups.keys()]));
  const cases = [
    ...Object.entries(servers).map(([server, options], at) => ({
      id: `${server} has at most ${maxGroups} groups, and each wrong result repeats on a new server`,
      run: () => replay(options, found[at]!),
    })),
    {
      id: 'there are at least three kinds of finding',
      run: () => Promise.resolve(ok(kinds.size >= 3, [...kinds].join('; '))),
    },
  ];
  const verdicts = await Promise.all(cases.map((one) => judge(one, undefined)));
  return summary({ name, about: '' }, `seed ${seed}`, verdicts);
}

/** Returns the groups by signature. After a crash, a new server and the next seed get the remaining time. */
async function fuzz(server: string, firstSeed: number): Promise<Map<string, OrderGroup>> {
  const groups = new Map<string, OrderGroup>();
  for (let seed = firstSeed, leftMs = durationMs; leftMs >= 1000; seed++) {
    await using database = await DatabaseServer.start(servers[server]);
    const folder = join(cacheFolder, name, `${server}-${seed}`);
    const json = join(folder, 'result.json');
    const flags = [
      '--target',
      database.url,
      '--seed',
      `${seed}`,
      '--duration',
      `${leftMs}ms`,
      '--save-to',
      folder,
      '--json',
      json,
    ];
    const start = Date.now();
    await once(
      spawn(process.execPath, ['dist/cli/main.js', 'fuzz', ...flags], { cwd: harnessFolder, stdio: 'ignore' }),
      'exit',
    );
    leftMs -= Date.now() - start;
    const [result] = (JSON.parse(readFileSync(json, 'utf8')) as { readonly tests: readonly HarnessResult[] }).tests;
    ok(result?.orders?.groups !== undefined, result?.reason);
    for (const group of result.orders.groups) groups.set(group.signature ?? group.verdict, group);
  }
  return groups;
}

async function replay(options: DatabaseOptions, groups: ReadonlyMap<string, OrderGroup>): Promise<void> {
  ok(groups.size <= maxGroups, [...groups.keys()].join('; '));
  await using database = await DatabaseServer.start(options);
  await using server = await openSqlServer(database.url);
  for (const group of groups.values()) if (group.verdict === 'wrong') await failsInLastLine(server, group);
}
