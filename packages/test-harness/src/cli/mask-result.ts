import { Secrets } from '@tikv-client/sql-session/internal';
import type { TestResult } from '@tikv-client/sql-test';
import { quoteWord } from '../run/replay.js';
import type { DemoResult } from '../run/result.js';

/**
 * Fields of results and logs that programs read back. Known passwords are not masked in these fields, because a
 * password that happens to equal a test ID or an outcome would corrupt the result.
 */
export const identifiers: ReadonlySet<string> = new Set([
  'id',
  'suite',
  'tags',
  'outcome',
  'kind',
  'session',
  'seed',
  'fingerprint',
  'verdict',
  'category',
  'signature',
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

const workloadIdentifiers = new Set(['mode', 'name', 'workload', 'result', 'faults', 'replay']);

/** Masks the result of `demo` or `workload` before anything prints or stores it. */
export function maskWorkloads(result: DemoResult, known: Iterable<string> = []): DemoResult {
  const replay = maskCommand(result.replay, known);
  return new Secrets(known).maskFields({ ...result, replay }, workloadIdentifiers);
}

/**
 * Masks known values in a command line whose words `quoteWord` has quoted. A password that is a plain word, such as
 * "bank", is masked only in quoted text, so that the command still names its workload.
 */
export function maskCommand(command: string, known: Iterable<string> = []): string {
  const secrets = new Secrets(known);
  const distinctive = secrets.distinctive();
  return command.replaceAll(/'(?:'\\''|[^'])*'|[^\s']+/g, (word) => {
    const isQuoted = word.startsWith("'");
    const text = isQuoted ? word.slice(1, -1).replaceAll(String.raw`'\''`, "'") : word;
    const hidden = (isQuoted ? secrets : distinctive).maskValues(text);
    return hidden === text ? word : quoteWord(hidden);
  });
}
