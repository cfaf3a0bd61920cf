import { verdictOf } from '../runner/peer-result.js';
import type { Verdict } from '../runner/peer-result.js';
import { firstDifference } from './scenarios.js';
import type { Transcript } from './scenarios.js';

/** One request of a scenario, with the response of each server. */
interface Exchange {
  readonly scenario: string;
  readonly request: string;
  readonly theirs: string;
  readonly ours: string;
}

/** A way in which `etcd-tikv` differs from etcd by design. */
interface Difference {
  readonly reason: string;
  readonly explains: (exchange: Exchange) => boolean;
}

const differences: readonly Difference[] = [
  notServed('hashes', /Maintenance\.Hash|maintenance\/hash|endpoint hashkv/),
  notServed('member changes', /member[ /]?(?:add|remove|update|promote)/i),
  {
    reason: 'the member list has only the connected front ends, and lacks the learner that etcd added',
    explains: ({ request, theirs, ours }) =>
      /member ?list/i.test(request) &&
      /isLearner:true|unstarted/.test(theirs) &&
      /\bm\d\b/.test(ours) &&
      isSubsequence(wordsOf(ours), wordsOf(theirs)),
  },
  {
    reason: 'there is no quota by default, so the status reports -1, which etcdctl prints as 18 EB',
    explains: ({ request, theirs, ours }) =>
      /status/i.test(request) && theirs.replace('2147483648', '-1').replace('2.1 GB', '18 EB') === ours,
  },
  {
    reason: 'a key of 70,000 bytes is rejected, so it is not found and takes no revisions',
    explains: ({ scenario, request, theirs, ours }) => {
      // With authentication enabled, the driver cannot read its base revision and prints absolute ones.
      if (scenario === 'after/users and roles are there') {
        return theirs.replaceAll(/(?<=rev\+)\d+/g, (revision) => String(Number(revision) - 2)) === ours;
      }
      const expected = request.includes('KV.Put')
        ? /^! InvalidArgument: .* a key has 70005 bytes/
        : /^\{header:\{[^}]*\}\}$/;
      return scenario === 'put/long keys' && expected.test(ours);
    },
  },
];

/**
 * Compares the output of `etcd-tikv` with etcd's, request by request. A scenario passes if each response is equal or is
 * explained by an entry of `differences`. The notes count the responses that each entry explains.
 */
export function compareFrontEnds(theirs: Transcript, ours: Transcript): { verdicts: Verdict[]; notes: string[] } {
  const counts = new Map<Difference, number>();
  let equal = 0;
  const verdicts = [...theirs].map(([scenario, expected]): Verdict => {
    const id = `${scenario} (etcd-tikv)`;
    if (scenario.startsWith('alone/')) return { id, outcome: 'skipped', reason: 'etcd-tikv needs no quorum' };
    const actual = ours.get(scenario);
    if (actual === expected) equal += 1;
    const [theirSteps, ourSteps] = [stepsOf(expected), stepsOf(actual ?? '')];
    if (theirSteps.length !== ourSteps.length) return verdictOf(id, firstDifference(expected, actual));
    for (const [at, step] of theirSteps.entries()) {
      const ourStep = ourSteps[at]!;
      if (step === ourStep) continue;
      const exchange = {
        scenario,
        request: step.split('\n', 1)[0]!,
        theirs: responseOf(step),
        ours: responseOf(ourStep),
      };
      const difference = differences.find(({ explains }) => explains(exchange));
      if (difference === undefined) return verdictOf(id, firstDifference(step, ourStep));
      counts.set(difference, (counts.get(difference) ?? 0) + 1);
    }
    return verdictOf(id, undefined);
  });
  const notes = [...counts].map(([{ reason }, count]) => `etcd-tikv differs in ${count} responses: ${reason}`);
  return { verdicts, notes: [`etcd-tikv equals etcd in ${equal} of ${theirs.size} scenarios`, ...notes] };
}

function notServed(what: string, requests: RegExp): Difference {
  return {
    reason: `${what} are not served`,
    explains: ({ request, ours }) => requests.test(request) && ours.includes(`etcd-tikv does not serve ${what}`),
  };
}

/** Splits a scenario before each request line. */
function stepsOf(scenario: string): string[] {
  return scenario.split(/^(?=> )/m).map((step) => step.trimEnd());
}

function responseOf(step: string): string {
  return step.split('\n').slice(1).join('\n');
}

function wordsOf(text: string): string[] {
  return text.match(/\w+/g) ?? [];
}

function isSubsequence(part: readonly string[], whole: readonly string[]): boolean {
  let found = 0;
  for (const word of whole) if (word === part[found]) found += 1;
  return found === part.length;
}
