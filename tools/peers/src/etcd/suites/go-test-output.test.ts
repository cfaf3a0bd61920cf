import { expect, test } from 'vitest';
import { verdictsOf } from './go-test-output.js';

test('each subtest counts, and a skipped one has its reason', () => {
  const output = `=== RUN   TestA
=== RUN   TestA/one
=== RUN   TestA/two
    logger.go:146: starting
    cluster.go:475: needs failpoints
=== RUN   TestA/three
    a_test.go:9:
        Error:      Not equal
        Test:       TestA/three
--- FAIL: TestA (1.00s)
    --- PASS: TestA/one (0.50s)
    --- SKIP: TestA/two (0.00s)
    --- FAIL: TestA/three (0.50s)
`;
  expect(verdictsOf(output)).toEqual([
    { id: 'TestA/one', outcome: 'passed' },
    { id: 'TestA/two', outcome: 'skipped', reason: 'skipped by the suite: needs failpoints' },
    { id: 'TestA/three', outcome: 'failed', detail: 'Error: Not equal' },
  ]);
});

test('a test that fails after its subtests have passed is a failure', () => {
  const output = `=== RUN   TestA
=== RUN   TestA/one
=== NAME  TestA
    e2e.go:50: cannot close the cluster
--- FAIL: TestA (1.00s)
    --- PASS: TestA/one (0.50s)
`;
  expect(verdictsOf(output)).toEqual([
    { id: 'TestA', outcome: 'failed', detail: 'e2e.go:50: cannot close the cluster' },
    { id: 'TestA/one', outcome: 'passed' },
  ]);
});

test('a test without a result is a failure', () => {
  expect(verdictsOf('=== RUN   TestA\npanic: test timed out after 5m0s\n')).toEqual([
    { id: 'TestA', outcome: 'failed', detail: 'panic: test timed out after 5m0s' },
  ]);
});
