import { once } from 'node:events';
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import {
  checkLinearizability,
  checkListAppend,
  checkModel,
  HistoryRecorder,
  TransactionRecorder,
} from '@tikv-client/checkers';
import type { Model, Operation, TransactionStep } from '@tikv-client/checkers';
import { SeededRandom } from '@tikv-client/runtime';
import { buildGo } from '../measure/go-build.js';
import { say } from '../measure/tables.js';

const [keys, operationsPerKey, clientsPerKey] = [10, 5_000, 20];
const [listOperations, lists, sessions] = [100_000, 50, 20];

/** Measures the checkers on large histories, and porcupine on the same register history. */
export async function checkers(): Promise<void> {
  const history = listHistory();
  const appends = timed(() => checkListAppend(history, { realTime: true }).result);
  say(
    `\nverdicts, in seconds of CPU\nlist-append, ${listOperations} operations on ${lists} lists by ${sessions} sessions: ${appends.result} in ${appends.seconds} s (goal < 10)`,
  );
  const { recorder, operations } = registerHistory();
  const ours = timed(() => checkLinearizability(recorder.byKey()).result);
  const model = timed(() => checkModel(operations, register).result);
  const theirs = await porcupine(operations);
  say(`linearizability, ${keys} keys with ${operationsPerKey} operations each by ${clientsPerKey} clients:`);
  say(`  checkLinearizability ${ours.result} in ${ours.seconds} s, checkModel ${model.result} in ${model.seconds} s`);
  say(
    theirs === undefined
      ? '  porcupine: skipped, Go is not installed'
      : `  porcupine ${theirs.result} in ${theirs.seconds} s of wall-clock time, including reading the history`,
  );
}

/** Measures in CPU seconds, so that other processes do not affect the result. */
function timed<T>(work: () => T): { readonly result: T; readonly seconds: string } {
  const begin = process.cpuUsage();
  const result = work();
  const { user, system } = process.cpuUsage(begin);
  return { result, seconds: ((user + system) / 1e6).toFixed(2) };
}

/** Generates a history of concurrent sessions, in which each transaction takes effect at a distinct instant. */
function listHistory(): ReturnType<TransactionRecorder['transactions']> {
  const random = new SeededRandom(1);
  const recorder = new TransactionRecorder({ time: () => 0, maxSteps: Infinity });
  const elements = Array.from({ length: lists }, (): number[] => []);
  const begin = (session: number): ReturnType<TransactionRecorder['begin']> => recorder.begin(`s${session}`, []);
  const running = Array.from({ length: sessions }, (_, session) => begin(session));
  for (let done = 0; done < listOperations;) {
    const session = random.below(sessions);
    const steps = Array.from({ length: 1 + random.below(4) }, (): TransactionStep => {
      const list = random.below(lists);
      const own = elements[list]!;
      if (random.below(2) === 0) return { op: 'list', key: `l${list}`, elements: [...own] };
      own.push(done);
      return { op: 'append', key: `l${list}`, element: done++ };
    });
    done += steps.filter(({ op }) => op === 'list').length;
    running[session]!.ok({ steps });
    running[session] = begin(session);
  }
  for (const one of running) one.fail();
  return recorder.transactions();
}

interface Call {
  readonly op: 'get' | 'put' | 'compareAndSwap';
  readonly key: string;
  readonly value: string;
  readonly expected: string;
}
interface Answer {
  readonly value: string | null;
  readonly done: boolean;
}

const register: Model<string | null, Call, Answer> = {
  initial: null,
  partOf: ({ key }) => key,
  isRead: ({ op }, { done }) => op === 'get' || !done,
  step(state, { op, value, expected }, answer) {
    if (op === 'get') return answer === undefined || answer.value === state ? state : undefined;
    if (op === 'put') return value;
    const swaps = state === expected;
    if (answer !== undefined && answer.done !== swaps) return undefined;
    return swaps ? value : state;
  },
};

interface Running {
  readonly call: Call;
  readonly invoked: number;
  readonly attempt: ReturnType<HistoryRecorder['invoke']>;
  answer: Answer | undefined;
}

/**
 * Generates a register history with few distinct values. The fast path for unique values does not apply, so the checker
 * has to search.
 */
function registerHistory(): { recorder: HistoryRecorder; operations: Operation<Call, Answer>[] } {
  const random = new SeededRandom(1);
  const recorder = new HistoryRecorder({ time: () => 0 });
  const operations: Operation<Call, Answer>[] = [];
  let time = 0;
  for (let at = 0; at < keys; at++) {
    const key = `k${at}`;
    const running: (Running | undefined)[] = Array.from({ length: clientsPerKey }, () => undefined);
    let state: string | null = null;
    for (let begun = 0; begun < operationsPerKey || running.some((one) => one !== undefined);) {
      const client = random.below(clientsPerKey);
      const one = running[client];
      const draw = (): string => 'abcde'[random.below(5)]!;
      if (one === undefined) {
        if (begun++ >= operationsPerKey) continue;
        const op = (['get', 'put', 'compareAndSwap'] as const)[random.below(3)]!;
        const call = { op, key, value: draw(), expected: draw() };
        const input = { get: {}, put: { value: call.value }, compareAndSwap: call }[op];
        running[client] = {
          call,
          invoked: time++,
          attempt: recorder.invoke(`c${client}`, op, key, input),
          answer: undefined,
        };
      } else if (one.answer === undefined) {
        const { op, value, expected } = one.call;
        const done = op !== 'compareAndSwap' || state === expected;
        one.answer = { value: state, done };
        if (op !== 'get' && done) state = value;
      } else {
        const { call, invoked, attempt, answer } = one;
        attempt.ok({ get: { value: answer.value }, put: {}, compareAndSwap: { swapped: answer.done } }[call.op]);
        operations.push({ process: 0, input: call, output: answer, outcome: 'ok', invoked, completed: time++ });
        running[client] = undefined;
      }
    }
  }
  return { recorder, operations };
}

/** Checks the history with the porcupine program of `tools/peers`, which times out after 60 s. */
async function porcupine(
  operations: readonly Operation<Call, Answer>[],
): Promise<{ readonly result: string; readonly seconds: string } | undefined> {
  const program = buildGo('../../peers/programs/checkers/porcupine');
  if (program === undefined) return undefined;
  const all = operations.map(({ input, output, invoked, completed }) => ({
    input,
    output,
    call: invoked,
    return: completed,
  }));
  const history = `${JSON.stringify({ model: 'kv', operations: all })}\n`;
  const child = spawn(program, { stdio: ['pipe', 'pipe', 'inherit'] });
  const begin = performance.now();
  child.stdin.end(history);
  const [line] = (await once(createInterface({ input: child.stdout }), 'line')) as [string];
  return { result: JSON.parse(line) as string, seconds: ((performance.now() - begin) / 1000).toFixed(2) };
}
