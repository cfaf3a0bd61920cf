import { extractPhysical } from '@tikv-client/codec';
import type { CheckResult } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { escapeMessage } from '../format/escape.js';
import { formatCount } from '../format/quantities.js';
import { allKeys, parseRange } from '../format/range.js';
import type { RangeFlags } from '../format/range.js';
import { formatTable } from '../format/table.js';

export interface LocksFlags extends RangeFlags {
  readonly limit: number;
}

/** Lists the transaction locks of a range. It removes none. */
export async function locks(context: Context, flags: LocksFlags): Promise<void> {
  const { call, formats, print } = context;
  const range = parseRange(flags, formats) ?? allKeys;
  const client = await context.connect();
  const found = await client.txn.locks(range, { ...call, limit: flags.limit + 1 });
  const nowMs = extractPhysical(await client.pd.getTimestamp(call));
  const listed = found.slice(0, flags.limit).map((lock) => {
    const ageMs = Math.max(0, nowMs - extractPhysical(lock.startTs));
    return { ...lock, ageMs };
  });
  if (listed.length === 0) return print.note('No locks');
  const [heading, ...lines] = formatTable([
    ['KEY', 'KIND', 'START TS', 'AGE', 'TTL', 'PRIMARY'],
    ...listed.map(({ key, kind, startTs, ageMs, ttlMs, primary }) => [
      formats.keyText(key),
      kind,
      String(startTs),
      seconds(ageMs),
      seconds(Number(ttlMs)),
      formats.keyText(primary),
    ]),
  ]);
  for (const [index, { key, primary, ...lock }] of listed.entries()) {
    await print.result(
      () => (index === 0 ? `${heading}\n${lines[0]}` : lines[index]!),
      () => ({ ...formats.keyJson('key', key), ...lock, ...formats.keyJson('primary', primary) }),
    );
  }
  await print.flush();
  if (found.length > listed.length) {
    print.warn(`stopped after ${formatCount(listed.length, 'lock')}. Raise --limit or narrow the range to see more`);
  }
}

/** Checks PD and every store. It fails unless all of them respond and have disk space. */
export async function health(context: Context): Promise<void> {
  const client = await context.connectToPd();
  const { clusterId, apiVersion } = client;
  const report = await client.health({ ...context.call, disks: true });
  const rows = [
    ['pd', '', ...cellsOf(report.pd)],
    ...report.stores.map((store) => [`store ${store.id}`, store.address, ...cellsOf(store)]),
  ];
  await context.print.result(
    () =>
      escapeMessage([`Cluster ${clusterId} (API ${apiVersion}): ${report.status}`, ...formatTable(rows)].join('\n')),
    () => ({ clusterId, apiVersion, ...report }),
  );
  if (report.status !== 'ok') throw new CommandError('failed', `the cluster is ${report.status}`);
}

function cellsOf({ ok, latencyMs, error }: CheckResult): string[] {
  return [ok ? 'ok' : 'failed', `${latencyMs.toFixed(1)} ms`, error ?? ''];
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)}s`;
}
