import type { IsolationLevel } from '@tikv-client/sql-session';
import { categoryOf, deadlocksAt } from '../differential/describe-example.js';
import type { Example } from '../differential/describe-example.js';
import type { Observation } from '../differential/observe.js';

/** Version 1 of the signatures did not say how rows differ. */
const anyRows = 'data: different rows in ';
const sides = ['the first server', 'the second server'];
const indexKinds: Readonly<Record<string, string>> = {
  PRIMARY: 'clustered',
  GEN_CLUST_INDEX: 'clustered',
  u: 'secondary',
  k: 'secondary',
};

/**
 * Describes a difference in a generated schedule by its symptom, without keys, values or session names. Users' files of
 * accepted differences contain these texts, so a change to them needs a new version of that format.
 */
export function signatureOf(example: Example, level: IsolationLevel | undefined): string {
  const both = example.rounds[0]!.map((run) => run[example.at]);
  const statement = statementKind(both[0]?.line?.sql);
  const exactLevel = level === undefined ? '' : `, at ${level}`;
  const category = categoryOf(example);
  if (category === 'data')
    return `data: the second server ${describeRows(both[0]!, both[1]!)} in ${statement}${exactLevel}`;
  const deadlocks = deadlocksAt(example);
  if (deadlocks.every(Boolean)) return 'error: a deadlock has different victims';
  if (deadlocks.includes(true)) return `error: only ${sides[deadlocks.indexOf(true)]} deadlocks`;
  if (category === 'error') return `error: ${statement}, ${both.map((one) => one?.kind).join(' versus ')}${exactLevel}`;
  const waiter = both.findIndex((one) => one?.wait !== undefined);
  const index = indexKinds[both[waiter]?.wait?.index ?? ''];
  const what = statement === 'INSERT' || statement === 'an upsert' ? 'an insert' : 'a read, update or delete';
  // InnoDB's locking rules change between these two pairs of levels.
  const levels =
    level === undefined ? '' : level.startsWith('READ') ? ', up to READ COMMITTED' : ', from REPEATABLE READ';
  return `wait: only ${sides[waiter]} blocks ${what}${index === undefined ? '' : ` in a ${index} index`}${levels}`;
}

/** Whether the list has this signature, its form in version 1, or the wildcard for waits. */
export function isAccepted(signature: string, accepted: readonly string[]): boolean {
  const forms = [signature, signature.replace(/^data: .+? in /, anyRows), signature.replace(/^wait: .*/, 'wait: *')];
  return forms.some((form) => accepted.includes(form));
}

/** Returns a warning for each entry of version 1 that accepts any wrong rows. */
export function broadEntryWarnings(accepted: readonly string[]): string[] {
  return accepted
    .filter((entry) => entry.startsWith(anyRows))
    .map(
      (entry) =>
        `the accepted entry "${entry}" hides missing, extra and changed rows alike; remove it, and accept the narrower signatures that the next run prints`,
    );
}

/** Describes the second server's result by comparison with the first's. */
function describeRows(first: Observation, second: Observation): string {
  if (first.outcome?.ok === true && second.outcome?.ok === true && first.outcome.result.columns.length === 0)
    return `affects ${second.outcome.result.affectedRows < first.outcome.result.affectedRows ? 'fewer' : 'more'} rows`;
  const [ours = [], theirs = []] = [first, second].map(({ sets }) => sets[0]?.rows.map(String));
  if (ours.length === theirs.length) return 'has changed rows';
  const [kind, fewer, more] = theirs.length < ours.length ? ['missing', theirs, ours] : ['extra', ours, theirs];
  const countIn = (rows: readonly string[], row: string): number => rows.filter((one) => one === row).length;
  return `has ${kind}${fewer.every((row) => countIn(fewer, row) <= countIn(more, row)) ? '' : ' and changed'} rows`;
}

function statementKind(sql: string | undefined): string {
  if (sql === undefined) return 'the final table';
  if (sql.startsWith('START')) return 'BEGIN';
  if (/FOR UPDATE|SHARE MODE/.test(sql)) return 'a locking read';
  return sql.includes('ON DUPLICATE') ? 'an upsert' : sql.split(' ')[0]!;
}
