import { Secrets } from '@tikv-client/sql-session/internal';
import type { TestResult } from '@tikv-client/sql-test';

/** Fields of results and logs that programs read back. A password that equals a word in them must not change them. */
export const identifiers: ReadonlySet<string> = new Set([
  'id',
  'suite',
  'tags',
  'outcome',
  'kind',
  'session',
  'seed',
  'fingerprint',
  'place',
  'file',
  'command',
]);

/** Masks a test's result before anything prints, compares or stores it. */
export function maskResult(result: TestResult, known: Iterable<string> = []): TestResult {
  const secrets = new Secrets(known);
  // A result that was read from a file may be incomplete.
  for (const { statement } of (result as Partial<TestResult>).statements ?? []) secrets.learn(statement);
  return secrets.maskFields(result, identifiers);
}
