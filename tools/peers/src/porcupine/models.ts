import type { Model } from '@tikv-client/checkers';

/** The input of any operation. Each kind of history uses a subset of the operations. */
export interface JudgedInput {
  readonly op: 'get' | 'put' | 'append' | 'create' | 'delete' | 'compareAndSwap' | 'push' | 'pop';
  /** The name of the register, key or queue. */
  readonly key: string;
  readonly value?: string | undefined;
  /** The value that a `compareAndSwap` expects. */
  readonly expected?: string | undefined;
}

export interface JudgedOutput {
  /** The result of `get` and `pop`. Null means absent or empty. */
  readonly value?: string | null | undefined;
  /** Whether a `create`, `delete` or `compareAndSwap` took effect. */
  readonly done?: boolean | undefined;
}

export type ModelName = 'kv' | 'queue';

/** The model of keys that may be absent. A register is a single such key. */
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

/** The `checkers` models that are equivalent to the Go models in `tools/peers/programs/checkers/porcupine`. */
export const models: Readonly<Record<ModelName, Model<unknown, JudgedInput, JudgedOutput>>> = {
  kv: kv as Model<unknown, JudgedInput, JudgedOutput>,
  queue: queue as Model<unknown, JudgedInput, JudgedOutput>,
};
