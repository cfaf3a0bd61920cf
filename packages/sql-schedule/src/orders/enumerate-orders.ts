import type { Random } from '@tikv-client/runtime';

interface Line {
  readonly session: string;
}

/** One step of a run: the session that sent a line, and all sessions that had a line left and were not blocked. */
export interface Choice {
  readonly session: string;
  readonly offered: readonly string[];
}

/** Yields orders of the lines. After running an order, the caller passes the run's choices to `next`. */
export type Orders<Item> = Generator<readonly Item[], void, readonly Choice[]>;

/** The number of orders that keep each session's sequence. Lock waits make some of them impossible. */
export function countOrders(lines: readonly Line[]): bigint {
  const counts = new Map<string, bigint>();
  let total = 1n;
  for (const [at, { session }] of lines.entries()) {
    const count = (counts.get(session) ?? 0n) + 1n;
    counts.set(session, count);
    total = (total * BigInt(at + 1)) / count;
  }
  return total;
}

/**
 * Yields every possible order exactly once, by a depth-first search that holds only the current path. A session that
 * was blocked at a step is not tried at that step. The caller must run the first line whose session is not blocked.
 */
export function* everyOrder<Item extends Line>(lines: readonly Item[]): Orders<Item> {
  const path: { session: string; readonly untried: string[] }[] = [];
  for (;;) {
    const order = startingWith(
      lines,
      path.map(({ session }) => session),
    );
    const made = yield order;
    // After a race, a run can leave the path. Its waits then say nothing about the path, so assume that there are none.
    const choices = path.every(({ session }, at) => made[at]?.session === session) ? made : withoutWaits(order);
    for (const { session, offered } of choices.slice(path.length))
      path.push({ session, untried: offered.filter((other) => other !== session) });
    while (path.at(-1)?.untried.length === 0) path.pop();
    const last = path.at(-1);
    if (last === undefined) return;
    last.session = last.untried.shift()!;
  }
}

/**
 * Yields `count` distinct orders without remembering them: first the lines as they are written, then a sample. `count`
 * must not exceed `countOrders(lines)`.
 *
 * The sample steps through the numbered orders from a random start. The stride is coprime to their number, so no order
 * repeats, and near the golden section, which spreads the sample evenly.
 */
export function* sampleOrders<Item extends Line>(
  lines: readonly Item[],
  count: number,
  random: Random,
): Generator<readonly Item[], void, unknown> {
  const total = countOrders(lines);
  let stride = (total * 618_033_988_749_895n) / 10n ** 15n + below(total / BigInt(count) ** 2n + 1n, random);
  while (greatestCommonDivisor(stride, total) !== 1n) stride++;
  yield lines;
  for (let left = count - 1, rank = below(total, random); left > 0; rank = (rank + stride) % total) {
    const order = orderAt(lines, rank, total);
    if (order.every((line, at) => line === lines[at])) continue;
    left--;
    yield order;
  }
}

function queuesOf<Item extends Line>(lines: readonly Item[]): Map<string, Item[]> {
  const queues = new Map<string, Item[]>(lines.map(({ session }) => [session, []]));
  for (const line of lines) queues.get(line.session)!.push(line);
  return queues;
}

/** The order that takes one line from each of `sessions`, and then the remaining lines session by session. */
function startingWith<Item extends Line>(lines: readonly Item[], sessions: readonly string[]): readonly Item[] {
  const queues = queuesOf(lines);
  const start = sessions.map((session) => queues.get(session)!.shift()!);
  return [...start, ...[...queues.values()].flat()];
}

function withoutWaits(order: readonly Line[]): readonly Choice[] {
  return order.map(({ session }, at) => ({ session, offered: [...queuesOf(order.slice(at)).keys()] }));
}

/** The order with this number, from 0, among all `total` orders sorted by their sequence of sessions. */
function orderAt<Item extends Line>(lines: readonly Item[], rank: bigint, total: bigint): readonly Item[] {
  const queues = [...queuesOf(lines).values()];
  const order: Item[] = [];
  let [rest, among] = [rank, total];
  for (let left = BigInt(lines.length); left > 0n; left--)
    for (const queue of queues) {
      const startingHere = (among * BigInt(queue.length)) / left;
      if (rest < startingHere) {
        order.push(queue.shift()!);
        among = startingHere;
        break;
      }
      rest -= startingHere;
    }
  return order;
}

function below(bound: bigint, random: Random): bigint {
  // Eight extra bytes make the bias of the remainder negligible.
  const bytes = random.bytes(Math.ceil(bound.toString(16).length / 2) + 8);
  return bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n) % bound;
}

function greatestCommonDivisor(one: bigint, other: bigint): bigint {
  let [a, b] = [one, other];
  while (b !== 0n) [a, b] = [b, a % b];
  return a;
}
