/** One call of a session. Without an answer it may or may not have been carried out. */
export interface LedgerOperation {
  /** What was written; undefined for a read. */
  readonly line: string | undefined;
  readonly began: number;
  ended: number;
  /** The answer: lines there were, this one included. */
  count: number | undefined;
}

/** Thrown when members or answers contradict each other. */
export class LedgerBroken extends Error {
  override readonly name = 'LedgerBroken';
}

/**
 * Members must have the same lines in the end, each once, with every confirmed one where that was said. An answer counts all lines that
 * were confirmed before its call began, and none that was only begun after it ended.
 */
export function judgeLedgers(operations: readonly LedgerOperation[], ledgers: readonly (readonly string[])[]): void {
  const [lines] = ledgers;
  if (lines === undefined) throw new LedgerBroken('there is no member');
  for (const other of ledgers) {
    if (other.join() !== lines.join())
      throw new LedgerBroken(`members differ: ${lines.length} and ${other.length} lines`);
  }
  const places = new Map(lines.map((line, at) => [line, at + 1]));
  if (places.size !== lines.length) throw new LedgerBroken('a line is there twice');
  const begun = new Set(operations.map(({ line }) => line));
  for (const line of lines) if (!begun.has(line)) throw new LedgerBroken(`nobody wrote ${line}`);
  for (const { line, count } of operations) {
    if (line === undefined || count === undefined || places.get(line) === count) continue;
    throw new LedgerBroken(`${line} was confirmed as number ${count}, and is ${places.get(line) ?? 'lost'}`);
  }
  // Each call must take effect between its begin and its end, in the order of the answers.
  const answered = operations.filter(({ count }) => count !== undefined).sort((a, b) => a.ended - b.ended);
  const highest: { ended: number; count: number }[] = [];
  for (const { count, ended } of answered) highest.push({ ended, count: Math.max(count!, highest.at(-1)?.count ?? 0) });
  for (const { line, began, count } of answered) {
    const before = highest.findLast(({ ended }) => ended < began)?.count ?? 0;
    const isOld = line === undefined ? count! < before : count! <= before;
    if (isOld)
      throw new LedgerBroken(`${line ?? 'a read'} was answered ${count}, and ${before} was answered before it began`);
  }
  // A read sees no line that was begun after it ended.
  for (const { line, began } of operations) {
    const place = line === undefined ? undefined : places.get(line);
    if (place === undefined) continue;
    const seen = highest.findLast(({ ended }) => ended < began)?.count ?? 0;
    if (place <= seen)
      throw new LedgerBroken(`${line} is number ${place}, and ${seen} was answered before it was written`);
  }
}
