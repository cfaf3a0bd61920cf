import { smallestPart } from '@tikv-client/simulator';
import { SqlError } from '@tikv-client/sql-session';
import type { Order, StatementLine } from './run-order.js';

/**
 * Removes unnecessary lines from an order, then minimizes the number of switches between sessions.
 *
 * @param reproduce Runs a candidate, and returns its result if it still shows the problem. It is called at most
 *   `maxRuns` times.
 * @returns The smallest order that shows the problem, with its result.
 */
export async function shrinkOrder<Result>(
  failed: Order,
  result: Result,
  reproduce: (order: Order) => Promise<Result | undefined>,
  maxRuns = 200,
): Promise<readonly [Order, Result]> {
  let smallest: readonly [Order, Result] = [failed, result];
  let runs = 0;
  const fails = async (order: Order): Promise<boolean> => {
    runs++;
    try {
      const again = await reproduce(order);
      if (again !== undefined) smallest = [order, again];
      return again !== undefined;
    } catch (error) {
      // The candidate is invalid, for example because it lacks the line that creates its table.
      if (error instanceof SqlError && error.class !== 'connection') return false;
      throw error;
    }
  };
  const parts = [...failed.setup.map((line) => [line]), ...partsOf(failed.lines)];
  const without = (kept: readonly (readonly object[])[]): Order => {
    const lines = new Set(kept.flat());
    const { setup, lines: all } = failed;
    return { ...failed, setup: setup.filter((one) => lines.has(one)), lines: all.filter((one) => lines.has(one)) };
  };
  await smallestPart(parts, async (kept) => fails(without(kept)), maxRuns / 2);
  for (let from = 0; from < smallest[0].lines.length && runs < maxRuns;) {
    const [order] = smallest;
    const joined = joinAt(order.lines, from);
    if (joined === undefined || !(await fails({ ...order, lines: joined }))) from++;
  }
  return smallest;
}

/**
 * The units that shrinking may remove: single statements, and each transaction's BEGIN and COMMIT or ROLLBACK as a
 * pair.
 */
function partsOf(lines: readonly StatementLine[]): StatementLine[][] {
  const parts: StatementLine[][] = [];
  const open = new Map<string, StatementLine[]>();
  for (const line of lines) {
    const frame = open.get(line.session);
    if (frame !== undefined && /^(?:COMMIT|ROLLBACK)\b(?!\s+TO)/i.test(line.sql)) {
      frame.push(line);
      open.delete(line.session);
      continue;
    }
    parts.push([line]);
    if (/^(?:BEGIN|START\s+TRANSACTION)\b/i.test(line.sql)) open.set(line.session, parts.at(-1)!);
  }
  return parts;
}

/**
 * Moves the next line of the session at `place` directly after that line. Returns undefined unless the move reduces the
 * number of switches between sessions.
 */
function joinAt(lines: readonly StatementLine[], place: number): readonly StatementLine[] | undefined {
  const { session } = lines[place]!;
  const next = lines.findIndex((line, at) => at > place && line.session === session);
  if (next <= place + 1) return undefined;
  const joined = [
    ...lines.slice(0, place + 1),
    lines[next]!,
    ...lines.slice(place + 1, next),
    ...lines.slice(next + 1),
  ];
  return changes(joined) < changes(lines) ? joined : undefined;
}

function changes(lines: readonly StatementLine[]): number {
  return lines.filter(({ session }, at) => at > 0 && lines[at - 1]?.session !== session).length;
}
