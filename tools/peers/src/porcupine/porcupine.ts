import { checkModel } from '@tikv-client/checkers';
import type { Operation } from '@tikv-client/checkers';
import { spawn } from 'node:child_process';
import type { ChildProcessByStdio } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { buildGo } from '../runner/toolchains.js';
import { models } from './models.js';
import type { JudgedInput, JudgedOutput, ModelName } from './models.js';

/** One operation as both checkers receive it. Its call and return are positions in the order of all events. */
export interface JudgedOperation {
  readonly input: JudgedInput;
  /** Null if no response arrived. The operation may then take effect at any later time, or never. */
  readonly output: JudgedOutput | null;
  readonly call: number;
  readonly return: number | null;
}

export interface JudgedHistory {
  readonly model: ModelName;
  readonly operations: readonly JudgedOperation[];
}

type Judgement = 'ok' | 'violation' | 'unknown';
const judgements: Readonly<Record<string, Judgement>> = { Ok: 'ok', Illegal: 'violation', Unknown: 'unknown' };

/** A porcupine process that checks one history after another. */
export class Porcupine {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #answers: AsyncIterator<string>;

  constructor() {
    this.#child = spawn(buildGo('checkers/porcupine'), { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#answers = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }

  async judge(history: JudgedHistory): Promise<Judgement> {
    this.#child.stdin.write(`${JSON.stringify(history)}\n`);
    const { value, done } = await this.#answers.next();
    if (done === true) throw new Error('porcupine has exited');
    return judgements[JSON.parse(value) as string] ?? 'unknown';
  }

  close(): void {
    this.#child.stdin.end();
  }
}

/** Checks the same history with `checkers`. */
function judgeWithCheckers({ model, operations }: JudgedHistory): Judgement {
  const all = operations.map(({ input, output, call, return: end }): Operation<JudgedInput, JudgedOutput> => {
    const known =
      output === null ? ({ outcome: 'info', output: undefined } as const) : ({ outcome: 'ok', output } as const);
    return { process: 0, input, invoked: call, completed: end ?? Infinity, ...known };
  });
  return checkModel(all, models[model]).result;
}

/** Runs both checkers. `judgement` is the verdict of `checkers`. `problem` describes both verdicts if they differ. */
export async function difference(
  porcupine: Porcupine,
  history: JudgedHistory,
): Promise<{ readonly judgement: Judgement; readonly problem: string | undefined }> {
  const [theirs, ours] = [await porcupine.judge(history), judgeWithCheckers(history)];
  return { judgement: ours, problem: theirs === ours ? undefined : `porcupine says ${theirs}, checkers ${ours}` };
}
