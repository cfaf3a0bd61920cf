import { formatDuration } from '@tikv-client/runtime/internal';
import type { GcHold } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';
import { asBuffer, escapeBytes, unescapeBytes } from '../format/escape.js';
import { formatTable } from '../format/table.js';

/** The flags of `tikv holds`. */
export interface HoldsFlags {
  readonly remove?: string;
}

/** Lists the holds on garbage collection in the whole cluster, or removes the holds with one id. */
export async function holds(context: Context, { remove }: HoldsFlags): Promise<void> {
  const { call, print } = context;
  const { admin } = await context.connectToPd();
  const id = remove === undefined ? undefined : asBuffer(unescapeBytes(remove)).toString();
  const listed = id === undefined ? await admin.holds(call) : await admin.removeHold(id, call);
  if (listed.length === 0) {
    if (remove === undefined) return print.note('No holds');
    throw new CommandError('notFound', `no hold has the id ${remove}. Run tikv holds to list them`);
  }
  if (remove !== undefined) print.note('Removed. An owner that is still running sets its hold again');
  const [heading, ...lines] = formatTable([['ID', 'SCOPE', 'TIMESTAMP', 'AGE', 'EXPIRES IN'], ...listed.map(cellsOf)]);
  for (const [index, hold] of listed.entries()) {
    await print.result(
      () => (index === 0 ? `${heading}\n${lines[0]}` : lines[index]!),
      () => hold,
    );
  }
}

function cellsOf({ id, scope, keyspaceId, timestamp, ageMs, ttlSeconds, isPassed }: GcHold): string[] {
  return [
    escapeBytes(Buffer.from(id)),
    scope === 'keyspace' ? `keyspace ${keyspaceId}` : scope,
    String(timestamp),
    formatDuration(1000 * Math.floor(ageMs / 1000)),
    ttlSeconds === undefined ? 'never' : formatDuration(1000 * Number(ttlSeconds)),
    isPassed ? 'passed by garbage collection' : '',
  ];
}
