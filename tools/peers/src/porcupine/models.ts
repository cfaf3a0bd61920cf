import type { Model } from '@tikv-client/checkers';

/** Every operation that histories here have; which of them occur is the history's affair. */
export interface JudgedInput {
  readonly op: 'get' | 'put' | 'append' | 'create' | 'delete' | 'compareAndSwap' | 'push' | 'pop';
  /** Of a register, a key or a queue. */
  readonly key: string;
  readonly value?: string | undefined;
  /** What a `compareAndSwap` replaces. */
  readonly expected?: string | undefined;
}

export interface JudgedOutput {
  /** Of `get` and `pop`; null: nothing is there. */
  readonly value?: string | null | undefined;
  /** Of `create`, `delete` and `compareAndSwap`: whether it took effect. */
  readonly done?: boolean | undefined;
}

export type ModelName = 'kv' | 'queue';

/** Keys that are there or not. A register is one of them. */
const kv: Model<string | null, JudgedInput, JudgedOutput> = {
  initial: null,
  partOf: ({ key }) => key,
  isRead: ({ op }, { done }) => op === 'get' || done === false,
  step(state, { op, value = '', expected }, output) {
    const conditional = (holds: boolean, after: string | null): string | null | undefined => {
      if (output !== undefined && output.done !== holds) return undefined;
      return holds ? after : state;
    };
    switch (op) {
      case 'get':
        return output === undefined || output.value === state ? state : undefined;
      case 'put':
        return value;
      case 'append':
        return `${state ?? ''}${value}`;
      case 'create':
        return conditional(state === null, value);
      case 'delete':
        return conditional(state !== null, null);
      case 'compareAndSwap':
        return conditional(state !== null && state === expected, value);
      default:
        throw new TypeError(`${op} is not an operation on a key`);
    }
  },
};

const queue: Model<readonly string[], JudgedInput, JudgedOutput> = {
  initial: [],
  partOf: ({ key }) => key,
  step(state, { op, value = '' }, output) {
    if (op === 'push') return [...state, value];
    const [first = null, ...rest] = state;
    return output === undefined || output.value === first ? rest : undefined;
  },
};

/** The models of `checkers` that say what the program in `tools/peers/programs/checkers/porcupine` says. */
export const models: Readonly<Record<ModelName, Model<unknown, JudgedInput, JudgedOutput>>> = {
  kv: kv as Model<unknown, JudgedInput, JudgedOutput>,
  queue: queue as Model<unknown, JudgedInput, JudgedOutput>,
};
