/** One call of a session. Without a response, its outcome is undetermined. */
export interface LedgerOperation {
  /** The line that was written, or `undefined` for a read. */
  readonly line: string | undefined;
  readonly began: number;
  ended: number;
  /** The response: the number of lines, including this one. */
  count: number | undefined;
}

/** Thrown when members or responses contradict each other. */
export class LedgerViolation extends Error {
  override readonly name = 'LedgerViolation';
}

/**
 * Checks that all members end with the same lines, each once, and with every acknowledged line at its reported
 * position. A response must count every line that was acknowledged before its call began, and none whose write began
 * after it ended.
 */
export function checkLedgers(operations: readonly LedgerOperation[], ledgers: readonly (readonly string[])[]): void {
  const [lines] = ledgers;
  if (lines === undefined) throw new LedgerViolation('there is no member');
  for (const other of ledgers) {
    if (other.join() !== lines.join())
      throw new LedgerViolation(`members differ: ${lines.length} and ${other.length} lines`);
  }
  const places = new Map(lines.map((line, at) => [line, at + 1]));
  if (places.size !== lines.length) throw new LedgerViolation('a line is there twice');
  const begun = new Set(operations.map(({ line }) => line));
  for (const line of lines) if (!begun.has(line)) throw new LedgerViolation(`nobody wrote ${line}`);
  for (const { line, count } of operations) {
    if (line === undefined || count === undefined || places.get(line) === count) continue;
    throw new LedgerViolation(`${line} was confirmed as number ${count}, and is ${places.get(line) ?? 'lost'}`);
  }
  // Each call must take effect between its begin and its end, in the order of the responses.
  const completed = operations.filter(({ count }) => count !== undefined).sort((a, b) => a.ended - b.ended);
  const highest: { ended: number; count: number }[] = [];
  for (const { count, ended } of completed)
    highest.push({ ended, count: Math.max(count!, highest.at(-1)?.count ?? 0) });
  for (const { line, began, count } of completed) {
    const before = highest.findLast(({ ended }) => ended < began)?.count ?? 0;
    const isOld = line === undefined ? count! < before : count! <= before;
    if (isOld)
      throw new LedgerViolation(
        `${line ?? 'a read'} was answered ${count}, and ${before} was answered before it began`,
      );
  }
  // A read sees no line whose write began after the read ended.
  for (const { line, began } of operations) {
    const place = line === undefined ? undefined : places.get(line);
    if (place === undefined) continue;
    const seen = highest.findLast(({ ended }) => ended < began)?.count ?? 0;
    if (place <= seen)
      throw new LedgerViolation(`${line} is number ${place}, and ${seen} was answered before it was written`);
  }
}
