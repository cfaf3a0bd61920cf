import type { IsolationLevel } from '@tikv-client/sql-session';
import { categoryOf, deadlocksAt } from '../differential/describe-example.js';
import type { Example } from '../differential/describe-example.js';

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
  if (category === 'data') return `data: different rows in ${statement}${exactLevel}`;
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

function statementKind(sql: string | undefined): string {
  if (sql === undefined) return 'the final table';
  if (/FOR UPDATE|SHARE MODE/.test(sql)) return 'a locking read';
  return sql.includes('ON DUPLICATE') ? 'an upsert' : sql.split(' ')[0]!;
}
