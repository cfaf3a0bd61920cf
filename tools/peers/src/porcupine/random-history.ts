import type { Random } from '@tikv-client/runtime';
import { models } from './models.js';
import type { JudgedInput, JudgedOutput } from './models.js';
import type { JudgedHistory, JudgedOperation } from './porcupine.js';

/** The kinds of history: a register, several keys, or a queue. */
export const historyKinds = ['register', 'kv', 'queue'] as const;
export type HistoryKind = (typeof historyKinds)[number];

const operationsOf: Readonly<Record<HistoryKind, readonly JudgedInput['op'][]>> = {
  register: ['get', 'get', 'put', 'compareAndSwap'],
  kv: ['get', 'get', 'put', 'append', 'create', 'delete'],
  queue: ['push', 'pop'],
};
const values = ['a', 'b', 'c'];

interface Running {
  readonly input: JudgedInput;
  readonly call: number;
  output: JudgedOutput | undefined;
}

/**
 * Generates a history of several clients on a correct system. With `isSpoilt`, one response is corrupted. Another order
 * may still explain that response, so only the checkers can decide whether the history is linearizable.
 */
export function randomHistory(random: Random, kind: HistoryKind, isSpoilt: boolean): JudgedHistory {
  const clients = 2 + random.below(4);
  const length = 8 + random.below(30);
  const model = kind === 'queue' ? 'queue' : 'kv';
  const states = new Map<string, unknown>();
  const running: (Running | undefined)[] = Array.from({ length: clients }, () => undefined);
  const operations: JudgedOperation[] = [];
  let [begun, time] = [0, 0];
  while (begun < length || running.some((one) => one !== undefined)) {
    const client = random.below(clients);
    const one = running[client];
    if (one === undefined) {
      if (begun++ < length) running[client] = { input: drawInput(random, kind), call: time++, output: undefined };
    } else if (one.output === undefined) {
      one.output = takeEffect(one.input);
    } else {
      running[client] = undefined;
      const isLost = random.below(15) === 0;
      const { input, call, output } = one;
      operations.push({ input, output: isLost ? null : output, call, return: isLost ? null : time++ });
    }
  }
  if (isSpoilt) spoil(random, operations);
  return { model, operations: operations.toSorted((a, b) => a.call - b.call) };

  function takeEffect(input: JudgedInput): JudgedOutput {
    const system = models[model];
    const before = states.has(input.key) ? states.get(input.key) : system.initial;
    for (const output of possibleOutputs) {
      const after = system.step(before, input, output);
      if (after === undefined) continue;
      states.set(input.key, after);
      return output;
    }
    // None of `possibleOutputs` fits, so this is a read of a value that appends have made longer.
    const output = { value: before as string };
    states.set(input.key, system.step(before, input, output));
    return output;
  }
}

const possibleOutputs: readonly JudgedOutput[] = [
  { value: null, done: true },
  { value: null, done: false },
  ...values.flatMap((value) => [
    { value, done: true },
    { value, done: false },
  ]),
];

function drawInput(random: Random, kind: HistoryKind): JudgedInput {
  const ops = operationsOf[kind];
  const draw = (): string => values[random.below(values.length)]!;
  const key = kind === 'kv' ? `k${random.below(3)}` : kind;
  return { op: ops[random.below(ops.length)]!, key, value: draw(), expected: draw() };
}

/** Corrupts the response of one operation. */
function spoil(random: Random, operations: JudgedOperation[]): void {
  const answered = operations.flatMap(({ input: { op }, output }, at) =>
    output === null || op === 'put' || op === 'append' || op === 'push' ? [] : [at],
  );
  const at = answered[random.below(Math.max(answered.length, 1))];
  if (at === undefined) return;
  const { output, ...rest } = operations[at]!;
  const other = [null, ...values].filter((value) => value !== output?.value);
  operations[at] = { ...rest, output: { value: other[random.below(other.length)]!, done: output?.done !== true } };
}
