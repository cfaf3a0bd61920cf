import fc from 'fast-check';
import type { Attempt, RegisterInput, RegisterOp, RegisterOutput } from '../src/index.js';
import { isLinearizable } from './brute-force.js';

interface Draft {
  readonly from: number;
  readonly length: number;
  readonly end: 'none' | 'fail' | 'ok';
  readonly op: RegisterOp;
  readonly input: RegisterInput;
  readonly output: RegisterOutput;
}

const written = fc.constantFrom('a', 'b', 'c');
const known = fc.constantFrom('a', 'b', 'c', null);
type Call = Pick<Draft, 'op' | 'input' | 'output'>;
const asked: fc.Arbitrary<Call> = fc.oneof(
  { weight: 2, arbitrary: fc.record({ value: written }).map((input): Call => ({ op: 'put', input, output: {} })) },
  { weight: 3, arbitrary: fc.record({ value: known }).map((output): Call => ({ op: 'get', input: {}, output })) },
  { weight: 1, arbitrary: fc.constant<Call>({ op: 'delete', input: {}, output: {} }) },
  {
    weight: 2,
    arbitrary: fc
      .record({
        input: fc.record({ value: written, expected: known }),
        output: fc.oneof(
          fc.record({ swapped: fc.boolean() }),
          fc.record({ value: known }),
          fc.record({ swapped: fc.boolean(), value: known }),
        ),
      })
      .map((call): Call => ({ op: 'compareAndSwap', ...call })),
  },
);
const draft: fc.Arbitrary<Draft> = fc
  .record({
    from: fc.nat(12),
    length: fc.nat(6),
    end: fc.constantFrom('none', 'fail', 'ok', 'ok', 'ok', 'ok', 'ok', 'ok'),
    call: asked,
  })
  .map(({ call, ...times }) => ({ ...times, ...call }));

/** Assigns history indexes. Events with equal times keep their list order. */
function attemptsFrom(drafts: readonly Draft[]): Attempt[] {
  const ends = drafts.flatMap(({ from, length }, at) => [
    { at, time: from, isEnd: false },
    { at, time: from + length + 0.5, isEnd: true },
  ]);
  const order = ends.toSorted((a, b) => a.time - b.time);
  const placeOf = (attempt: number, wanted: boolean): number =>
    order.findIndex(({ at, isEnd }) => at === attempt && isEnd === wanted);
  const attempts = drafts.map(({ from, length, end, op, input, output }, at): Attempt => {
    const shared = { id: at, process: at, op, key: 'k', input, invoked: placeOf(at, false), invokedTime: from };
    if (end === 'none')
      return { ...shared, output: undefined, outcome: 'info', completed: Infinity, completedTime: Infinity };
    const place = { completed: placeOf(at, true), completedTime: from + length + 0.5 };
    return { ...shared, ...place, output: end === 'ok' ? output : undefined, outcome: end };
  });
  return attempts.toSorted((a, b) => a.invoked - b.invoked);
}

/** Returns the history up to an index. Later attempts are open, unless they failed. */
function until(attempts: readonly Attempt[], place: number): Attempt[] {
  return attempts
    .filter(({ invoked, outcome }) => invoked <= place && outcome !== 'fail')
    .map((one) => (one.completed <= place ? one : { ...one, output: undefined, outcome: 'info', completed: Infinity }));
}

export interface SmallHistory {
  readonly attempts: readonly Attempt[];
  /** The first response that no order explains, or `undefined` if the history is linearizable. */
  readonly impossible: Attempt | undefined;
}

function judged(attempts: readonly Attempt[]): SmallHistory {
  if (isLinearizable(attempts)) return { attempts, impossible: undefined };
  const answers = attempts.filter(({ outcome }) => outcome === 'ok').toSorted((a, b) => a.completed - b.completed);
  return { attempts, impossible: answers.find(({ completed }) => !isLinearizable(until(attempts, completed))) };
}

function sample(drafts: fc.Arbitrary<Draft[]>, numRuns: number): SmallHistory[] {
  return fc.sample(drafts, { seed: 20260, numRuns }).map((drawn) => judged(attemptsFrom(drawn)));
}

/**
 * Histories of up to seven attempts with arbitrary responses. They are checked by brute force once, when this module
 * loads, and shared by all tests.
 */
export const anyHistories = sample(fc.array(draft, { minLength: 1, maxLength: 7 }), 1500);

/** Plain reads and writes, each value written once. */
export const uniqueWrites = sample(
  fc
    .array(
      draft.filter(({ op }) => op === 'put' || op === 'get'),
      { minLength: 2, maxLength: 7 },
    )
    .map((drafts) => {
      const met = new Set<string>();
      return drafts.map((one, at) => {
        if (one.op !== 'put') return one;
        const value = met.has(one.input.value ?? '') ? `v${at}` : (one.input.value ?? '');
        met.add(value);
        return { ...one, input: { value } };
      });
    }),
  1000,
);
