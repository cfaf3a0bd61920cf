import { describe, expect, test } from 'vitest';
import type { Attempt, Value } from '../src/index.js';
import { checkKeyAttempts } from '../src/index.js';
import { RegisterSpace } from '../src/models/register/register-space.js';
import { stepsOf, ValueTable } from '../src/models/register/steps.js';
import { decideByZones } from '../src/models/register/zones.js';
import { searchLinearization } from '../src/search/linearization-search.js';
import { apply } from './brute-force.js';
import { anyHistories, uniqueWrites } from './small-registers.js';
import type { SmallHistory } from './small-registers.js';

const shapes: ReadonlyArray<readonly [string, readonly SmallHistory[]]> = [
  ['arbitrary calls and responses', anyHistories],
  ['reads and writes of unique values', uniqueWrites],
];

/** Returns the value after an order of attempts, or `undefined` if a register could not have given their responses. */
function replayed(order: readonly Attempt[]): Value | undefined {
  let state: Value = null;
  for (const attempt of order) {
    const after = apply(attempt, state);
    if (after === undefined) return undefined;
    ({ state } = after);
  }
  return state;
}

function isExplained({ attempts, impossible }: SmallHistory): boolean {
  const { violation } = checkKeyAttempts(attempts);
  if (violation === undefined || impossible === undefined) return violation === impossible;
  const end = impossible.completed;
  const { longest, state, answered } = violation;
  const before = attempts.filter(({ outcome, completed }) => outcome === 'ok' && completed < end);
  const known = longest.map((one): Attempt => (one.completed < end ? one : { ...one, outcome: 'info' }));
  return (
    answered === before.length + 1 &&
    before.every((one) => longest.includes(one)) &&
    longest.every((later, at) => longest.slice(0, at).every((earlier) => earlier.invoked < later.completed)) &&
    replayed(known) === state
  );
}

const verdictOf = ({ impossible }: SmallHistory): 'ok' | 'violation' => (impossible === undefined ? 'ok' : 'violation');

describe.each(shapes)('%s, against every order of up to seven attempts', (_name, histories) => {
  test('more than a fifth of the histories are valid, and more than a fifth are invalid', () => {
    const wrong = histories.filter((one) => verdictOf(one) === 'violation').length;
    expect(Math.min(wrong, histories.length - wrong)).toBeGreaterThan(histories.length / 5);
  });

  test('the verdict matches the definition, and names the first impossible response', () => {
    const isWrong = (one: SmallHistory): boolean => {
      const { result, ok, violation } = checkKeyAttempts(one.attempts);
      return result !== verdictOf(one) || ok !== (result === 'ok') || violation?.attempt !== one.impossible;
    };
    expect(histories.find(isWrong)).toBeUndefined();
  });

  test('the reported order explains every earlier response', () => {
    expect(histories.find((one) => !isExplained(one))).toBeUndefined();
  });

  test('the search alone gives the same verdict', () => {
    const search = ({ attempts }: SmallHistory): string =>
      searchLinearization(new RegisterSpace(stepsOf(attempts, new ValueTable())), 1e4).result;
    expect(histories.find((one) => search(one) !== verdictOf(one))).toBeUndefined();
  });

  test('the zones algorithm gives the same verdict wherever it applies', () => {
    const zones = histories.map(({ attempts }) => decideByZones(stepsOf(attempts, new ValueTable())));
    expect(histories.find((one, at) => zones[at] !== undefined && zones[at] !== verdictOf(one))).toBeUndefined();
    const decided = zones.filter((one) => one !== undefined).length;
    expect(decided).toBeGreaterThan(histories === uniqueWrites ? histories.length - 1 : 100);
  });
});
