import { TikvError } from 'tikv-client';
import type { GarbageCollector, TikvClient } from 'tikv-client';
import { dataPrefix } from './application.js';
import { textOf } from './commit-log.js';
import { Host } from './host.js';
import type { Process } from './host.js';
import { between, idle, oneOf, seconds } from './run.js';
import type { Run } from './run.js';
import { exitCodes, linesOf, lostHistory, scannedPairs, tikv } from './tikv-command.js';
import type { Command } from './tikv-command.js';

/** Runs `tikv scan` into a reader that stalls for minutes. */
export async function runScans(run: Run, name: string): Promise<void> {
  const host = new Host(run, name);
  let hasSucceeded = false;
  while (await idle(run, between(host.random, 1, 60) * seconds)) hasSucceeded = (await scan(run, host)) || hasSucceeded;
  if (!hasSucceeded && !(await scan(run, host))) run.findings.add('progress', 'tikv scan fails after the faults');
}

/** Runs one `tikv scan`, and resolves to whether it succeeded. */
async function scan(run: Run, host: Host): Promise<boolean> {
  const { source, findings } = run;
  const { random } = host;
  const flags = ['--prefix', dataPrefix, ...(random.below(3) === 0 ? ['--reverse'] : [])];
  const onWrite = async ({ process }: Command): Promise<void> => {
    if (!run.calm.aborted) await process.io(between(random, 1, oneOf(random, [60, 200])) * seconds);
  };
  // The output does not name the snapshot, so its timestamp is taken from the requests.
  let timestamp = 0n;
  const exit = await tikv(run, host, source, ['scan', ...flags], { onWrite, onScan: (at) => (timestamp ||= at) });
  if (lostHistory(exit)) run.count('readsBehindGc');
  if (exit.code !== exitCodes.ok) return false;
  const pairs = scannedPairs(exit.stdout);
  if (linesOf(exit.stdout).length !== pairs.size) findings.add('read', `tikv scan at ${timestamp} repeats a key`);
  const expected = () => source.log.at(timestamp, dataPrefix);
  findings.expectEqual('read', `tikv scan at ${timestamp}`, () => pairs, expected);
  run.count('scans');
  return true;
}

interface CollectorProcess {
  readonly client: TikvClient;
  readonly collector: GarbageCollector;
  readonly process: Process;
}

/** Reads snapshots slowly until SIGTERM. Only the collector of the same client protects them. */
export async function readInCollectorProcess(run: Run, host: Host, parts: CollectorProcess): Promise<void> {
  const { clock, signal } = parts.process;
  for (;;) {
    await clock.sleep(between(host.random, 1, 120) * seconds, signal);
    await readSlowly(run, host, parts).catch((error: unknown) => {
      if (!(error instanceof TikvError)) throw error;
    });
  }
}

async function readSlowly(run: Run, host: Host, { client, collector, process }: CollectorProcess): Promise<void> {
  const { source, promises, findings } = run;
  const { clock, signal } = process;
  const holder = `the open snapshot of ${host.name}`;
  const snapshot = await client.snapshot({ signal, cache: false });
  const { timestamp } = snapshot;
  let isProtected = true;
  promises.set(holder, () => {
    isProtected &&= process.isAlive() && !process.wasPaused() && !signal.aborted;
    isProtected &&= collector.status().lastError === undefined;
    return isProtected ? timestamp : undefined;
  });
  const pairs = new Map<string, string>();
  try {
    for await (const { key, value } of snapshot.scanIterator({ prefix: dataPrefix }, { signal })) {
      pairs.set(textOf(key), textOf(value));
      if (pairs.size % 300 === 0) await clock.sleep(between(host.random, 1, 50) * seconds, signal);
    }
    await client.admin.checkHistory(timestamp, { signal });
  } finally {
    promises.withdraw(holder);
    snapshot.release();
  }
  const expected = () => source.log.at(timestamp, dataPrefix);
  findings.expectEqual('read', `${holder} at ${timestamp}`, () => pairs, expected);
  run.count('snapshots');
}
