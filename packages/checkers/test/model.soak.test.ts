import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { attemptsOf, checkKeyLinearizability, checkModel, OperationRecorder } from '../src/index.js';
import type { Model, Operation, RegisterInput, RegisterOp, RegisterOutput, Value } from '../src/index.js';
import { numbers, runAtomicRegister } from './atomic-register.js';

type QueueInput = { readonly queue: string; readonly push?: string };

/** Named queues. An input with `push` enqueues, and one without it dequeues the first element or `null`. */
const queues: Model<readonly string[], QueueInput, string | null> = {
  initial: [],
  partOf: ({ queue }) => queue,
  isRead: ({ push }, output) => push === undefined && output === null,
  step(state, { push }, output) {
    if (push !== undefined) return [...state, push];
    const [first = null, ...rest] = state;
    return output === undefined || output === first ? rest : undefined;
  },
};

const counter: Model<number, 'add' | 'read', number> = {
  initial: 0,
  isRead: (input) => input === 'read',
  step: (state, input, output) => {
    if (input === 'add') return state + 1;
    return output === undefined || output === state ? state : undefined;
  },
};

interface RegisterCall {
  readonly op: RegisterOp;
  readonly input: RegisterInput;
}

const register: Model<{ readonly value: Value }, RegisterCall, RegisterOutput> = {
  initial: { value: null },
  isRead: ({ op }, { swapped }) => op === 'get' || (op === 'compareAndSwap' && swapped === false),
  step(state, { op, input }, output) {
    const written = { value: input.value ?? null };
    if (op === 'get') return output === undefined || output.value === state.value ? state : undefined;
    if (op === 'put') return written;
    if (op === 'delete') return { value: null };
    const swaps = state.value === (input.expected ?? null);
    if (output?.swapped !== undefined && output.swapped !== swaps) return undefined;
    if (output?.value !== undefined && output.value !== state.value) return undefined;
    return swaps ? written : state;
  },
};

interface Planned {
  readonly input: QueueInput;
  readonly process: number;
  readonly from: number;
  readonly effect: number;
  readonly to: number;
}

/** Returns a history of correct queues, in which the share `lose` of responses is lost. */
function runQueues(seed: number, count: number, lose = 0.05): Operation<QueueInput, string | null>[] {
  const random = numbers(seed);
  const planned = Array.from({ length: count }, (_, at): Planned => {
    const from = at + random();
    const effect = from + random() * 4;
    const queue = `q${Math.floor(random() * 3)}`;
    const input = random() < 0.5 ? { queue, push: `e${at}` } : { queue };
    return { input, process: at % 5, from, effect, to: random() < lose ? Infinity : effect + random() * 4 };
  });
  const contents = new Map<string, string[]>();
  const outputs = new Map<Planned, string | null>();
  for (const one of planned.toSorted((a, b) => a.effect - b.effect)) {
    const { queue, push } = one.input;
    const list = contents.get(queue) ?? [];
    contents.set(queue, list);
    if (push === undefined) outputs.set(one, list.shift() ?? null);
    else list.push(push);
  }
  const order = planned.flatMap((one) => [one.from, one.to]).toSorted((a, b) => a - b);
  return planned.map((one) => {
    const known = one.to !== Infinity;
    return {
      process: one.process,
      input: one.input,
      output: known ? (outputs.get(one) ?? null) : undefined,
      outcome: known ? 'ok' : 'info',
      invoked: order.indexOf(one.from),
      completed: known ? order.indexOf(one.to) : Infinity,
    };
  });
}

describe('any model', () => {
  test('correct queues are linearizable, and a response with a different element is not', () => {
    for (let seed = 0; seed < 10; seed++) {
      const history = runQueues(seed, 120);
      expect(checkModel(history, queues), `seed ${seed}`).toMatchObject({
        result: 'ok',
        ok: true,
        parts: 3,
        operations: 120,
      });
      const at = history.findLastIndex(({ input, output }) => input.push === undefined && typeof output === 'string');
      const forged = history.map((one, index) => (index === at ? { ...one, output: 'forged' } : one));
      const verdict = checkModel(forged, queues);
      expect(verdict).toMatchObject({ result: 'violation', ok: false });
      expect(verdict.violations[0]?.operation).toBe(forged[at]);
    }
  });

  test('an element that is dequeued twice is found, with a linearization of the earlier operations', () => {
    const recorder = new OperationRecorder<QueueInput, string | null>();
    recorder.begin('a', { queue: 'q', push: '1' }).ok(null);
    const slow = recorder.begin('b', { queue: 'q', push: '2' });
    recorder.begin('a', { queue: 'q' }).ok('1');
    recorder.begin('c', { queue: 'q' }).fail();
    slow.ok(null);
    slow.fail();
    recorder.begin('c', { queue: 'q' }).ok('1');
    const { violations } = checkModel(recorder.operations(), queues);
    expect(violations).toHaveLength(1);
    expect(violations[0]).toMatchObject({ part: 'q', operation: { process: 'c', output: '1' }, state: ['2'] });
    expect(violations[0]?.longest.map(({ process }) => process)).toEqual(['a', 'a', 'b']);
  });

  test('a lost increment is found, and an increment without a response may apply later, once, or never', () => {
    const run = (last: readonly number[], lost: boolean): string => {
      const recorder = new OperationRecorder<'add' | 'read', number>();
      recorder.begin('a', 'add').ok(0);
      const open = recorder.begin('b', 'add');
      if (!lost) open.ok(0);
      for (const found of last) recorder.begin('c', 'read').ok(found);
      return checkModel(recorder.operations(), counter).result;
    };
    expect(run([2], false)).toBe('ok');
    expect(run([1], false)).toBe('violation');
    expect([run([1, 1], true), run([1, 2], true), run([2, 2], true)]).toEqual(['ok', 'ok', 'ok']);
    expect([run([2, 1], true), run([3], true), run([0], true)]).toEqual(['violation', 'violation', 'violation']);
  });

  test('an operation that failed has no effect, then or later', () => {
    const recorder = new OperationRecorder<'add' | 'read', number>();
    recorder.begin('a', 'add').fail();
    recorder.begin('b', 'read').ok(0);
    expect(checkModel(recorder.operations(), counter).result).toBe('ok');
    recorder.begin('b', 'read').ok(1);
    expect(checkModel(recorder.operations(), counter).result).toBe('violation');
  });

  test('the general search agrees with the register checker', () => {
    const seen = { ok: 0, violation: 0, unknown: 0 };
    fc.assert(
      fc.property(fc.nat(1_000_000), fc.boolean(), fc.constantFrom(0, 0.2), (seed, forge, open) => {
        const attempts = attemptsOf(runAtomicRegister({ seed, attempts: 25, processes: 4, open, values: 3 }));
        const read = attempts.findLast(({ op, outcome }) => op === 'get' && outcome === 'ok');
        const history = attempts.map((one) => (forge && one === read ? { ...one, output: { value: 'v1' } } : one));
        const calls = history.map((one) => ({ ...one, input: { op: one.op, input: one.input } }));
        const entries = checkKeyLinearizability(
          history.flatMap(({ id, process, op, key, input, output, outcome, invoked, completed }) => {
            const shared = { attempt: id, process, op, key, input, time: 0 };
            const begin = { ...shared, index: invoked, kind: 'invoke' as const };
            return completed === Infinity ? [begin] : [begin, { ...shared, index: completed, kind: outcome, output }];
          }),
        );
        const { result } = checkModel(calls, register);
        seen[result] += 1;
        expect(result).toBe(entries.result);
      }),
      { seed: 11, numRuns: 300 },
    );
    expect(Math.min(seen.ok, seen.violation)).toBeGreaterThan(15);
  });

  test('a budget that is too small gives the result unknown', () => {
    const history = runQueues(1, 100);
    expect(checkModel(history, queues, { maxStates: 3 })).toMatchObject({ result: 'unknown', ok: false });
  });
});

test('a state may be null', () => {
  /** One key: written, deleted with null, or read. */
  const key: Model<string | null, { readonly write?: string | null }, string | null> = {
    initial: null,
    step: (state, { write }, output) => (write === undefined ? (output === state ? state : undefined) : write),
  };
  const recorder = new OperationRecorder<{ readonly write?: string | null }, string | null>();
  recorder.begin(1, { write: 'a' }).ok(null);
  recorder.begin(1, { write: null }).ok(null);
  recorder.begin(1, {}).ok(null);
  expect(checkModel(recorder.operations(), key).result).toBe('ok');
  recorder.begin(1, {}).ok('a');
  expect(checkModel(recorder.operations(), key).violations[0]?.state).toBeNull();
});

test('states with equal JSON need a custom keyOf', () => {
  const cell: Model<ReadonlySet<string>, { readonly write?: string }, string> = {
    initial: new Set(),
    step: (state, { write }, output) =>
      write !== undefined ? new Set([write]) : output === undefined || state.has(output) ? state : undefined,
    keyOf: (state) => [...state].join(),
  };
  for (const last of ['1', '2']) {
    const recorder = new OperationRecorder<{ readonly write?: string }, string>();
    const writes = ['1', '2'].map((write) => recorder.begin(write, { write }));
    for (const write of writes) write.ok('');
    recorder.begin('r', {}).ok(last);
    expect(checkModel(recorder.operations(), cell).result).toBe('ok');
  }
});

test('a violation in one part outweighs an undecided part', () => {
  const recorder = new OperationRecorder<QueueInput, string | null>();
  recorder.begin('a', { queue: 'wrong' }).ok('never pushed');
  const wrong = recorder.operations();
  const pushes = Array.from({ length: 6 }, (_, at) => recorder.begin(at, { queue: 'long', push: `${at}` }));
  for (const push of pushes) push.ok(null);
  const both = recorder.operations();
  expect(checkModel(wrong, queues, { maxStates: 3 })).toMatchObject({ result: 'violation', parts: 1 });
  expect(checkModel(both.slice(1), queues, { maxStates: 3 })).toMatchObject({ result: 'unknown', violations: [] });
  expect(checkModel(both, queues, { maxStates: 3 })).toMatchObject({
    result: 'violation',
    parts: 2,
    operations: 7,
    visited: 5,
  });
});

test('if finding the first impossible response takes too long, the last one is reported', () => {
  /** Tickets are numbered from 0. */
  const tickets: Model<number, 'take', number> = {
    initial: 0,
    step: (state, _input, output) => (output === undefined || output === state ? state + 1 : undefined),
  };
  const recorder = new OperationRecorder<'take', number>();
  const [a, b, c, d] = ['a', 'b', 'c', 'd'].map((process) => recorder.begin(process, 'take'));
  for (const [at, one] of [b, d, a, c].entries()) one?.ok(7 + at);
  recorder.begin('open', 'take');
  const { violations } = checkModel(recorder.operations(), tickets, { maxStates: 2 });
  expect(violations).toMatchObject([{ operation: { process: 'c', output: 10 }, longest: [], state: 0 }]);
});
