import type { SqlServer } from '@tikv-client/sql-session';
import { ExpectationError } from '../suite/expectations.js';
import type { Test } from '../suite/test.js';

/** A confirmed bug of a server that makes a built-in test fail. */
interface KnownBug {
  /** The id of the test. */
  readonly test: string;
  readonly affects: (server: SqlServer) => boolean;
  /** The failure that it causes. Any other failure of the test has another cause. */
  readonly symptom: Pick<ExpectationError, 'expected' | 'actual'>;
  readonly description: string;
}

const knownBugs: readonly KnownBug[] = [
  {
    test: 'parent-delete-against-open-child',
    affects: ({ store }) => store === 'unistore',
    symptom: { expected: 'error 1451', actual: '1 changed' },
    description:
      "unistore keeps no record of a committed lock, so an autocommit DELETE misses the child's foreign key check and leaves an orphan",
  },
];

/** Returns a test that fails as before, but names the server's bug if the failure is a known one. */
export function namingKnownBugs(test: Test): Test {
  const bugs = knownBugs.filter((bug) => bug.test === test.id);
  if (bugs.length === 0) return test;
  return {
    ...test,
    async run(t) {
      try {
        await test.run(t);
      } catch (error) {
        if (!(error instanceof ExpectationError)) throw error;
        const bug = bugs.find(
          ({ affects, symptom }) =>
            affects(t.server) && symptom.expected === error.expected && symptom.actual === error.actual,
        );
        if (bug !== undefined) error.message += ` (known server bug: ${bug.description})`;
        throw error;
      }
    },
  };
}
