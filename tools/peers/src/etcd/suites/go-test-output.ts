import type { Verdict } from '../../runner/peer-result.js';

/** An assertion's message, the reason why a cluster did not start, an error of the robustness tests, or a panic. */
const failure =
  /Error: [\s\S]*?(?=\n\s+Test:)|_test\.go:\d+: could not .*|\b(?:e2e|main_test|traffic)\.go:\d+: .*|^panic: .*/gm;

/**
 * Returns a verdict for each test in the output of `go test -v`. A test that has subtests counts only through them,
 * unless it failed although none of them did. A test that started and has no result has failed.
 */
export function verdictsOf(output: string): Verdict[] {
  const logs = new Map<string, string>();
  const [, ...sections] = output.split(/^=== (?:RUN|NAME|CONT) +(\S+)\n/m);
  for (let at = 0; at < sections.length; at += 2) {
    const id = sections[at]!;
    logs.set(id, (logs.get(id) ?? '') + sections[at + 1]!);
  }
  const results = new Map(Array.from(output.matchAll(/^ *--- (\w+): (\S+) \(/gm), ([, result, id]) => [id!, result!]));
  const hasFailed = (id: string): boolean => (results.get(id) ?? 'FAIL') === 'FAIL';
  return [...logs].flatMap(([id, log]): Verdict[] => {
    const subtests = [...logs.keys()].filter((other) => other.startsWith(`${id}/`));
    if (subtests.length > 0 && (!hasFailed(id) || subtests.some(hasFailed))) return [];
    if (results.get(id) === 'PASS') return [{ id, outcome: 'passed' }];
    if (results.get(id) === 'SKIP') {
      const message = [...log.matchAll(/^ +\w+\.go:\d+: (.+)/gm)].at(-1)?.[1] ?? 'no reason given';
      return [{ id, outcome: 'skipped', reason: `skipped by the suite: ${message.slice(0, 100)}` }];
    }
    const messages = log.match(failure) ?? output.match(failure) ?? [log.slice(-300)];
    return [{ id, outcome: 'failed', detail: messages.join('; ').replaceAll(/\s+/g, ' ').slice(0, 600) }];
  });
}
