import type { CallOptions } from '../call/options.js';
import { GRPCInvalidArgumentError } from '../errors.js';
import { CompareResult, CompareTarget } from '../rpc/enums.js';
import { toBuffer } from '../rpc/fields.js';
import type { ICompare, IRequestOp, ITxnResponse } from '../rpc/kv-messages.js';
import type { KVClient } from '../services/clients.js';
import { withPrefix } from './keys.js';
import type { IOperation } from './request-builder.js';

/** The operators of a condition. */
export const comparator = {
  '==': CompareResult.Equal,
  '===': CompareResult.Equal,
  '!=': CompareResult.NotEqual,
  '!==': CompareResult.NotEqual,
  '<': CompareResult.Less,
  '>': CompareResult.Greater,
};

/** The field of `ICompare` that holds the operand, for each target. */
export const compareTarget: { [Target in keyof typeof CompareTarget]: keyof ICompare } = {
  Version: 'version',
  Create: 'create_revision',
  Mod: 'mod_revision',
  Value: 'value',
  Lease: 'lease',
};

/** The target of a condition, with the field that holds its operand. */
export type ICompareTarget = { value: CompareTarget; key: keyof ICompare };

/** A transaction, as returned by `if`. Its `then` sets a branch, so do not await the builder: call `commit`. */
export class ComparatorBuilder {
  readonly #kv: KVClient;
  readonly #namespace: Buffer;
  readonly #compare: ICompare[] = [];
  #success: Promise<IRequestOp>[] = [];
  #failure: Promise<IRequestOp>[] = [];
  #options: CallOptions | undefined;

  constructor(kv: KVClient, namespace: Buffer) {
    this.#kv = kv;
    this.#namespace = namespace;
  }

  /** Sets the options of the call. */
  options(options: CallOptions | undefined): this {
    this.#options = options;
    return this;
  }

  /** Adds a condition. */
  and(
    key: string | Buffer,
    column: keyof typeof CompareTarget,
    operator: keyof typeof comparator,
    value: string | Buffer | number,
  ): this {
    const operand = { [lookUp(compareTarget, column, 'target')]: column === 'Value' ? toBuffer(value) : value };
    const result = lookUp(comparator, operator, 'operator');
    const condition = { key: toBuffer(key), result, target: CompareTarget[column], ...operand };
    this.#compare.push(withPrefix(this.#namespace, condition));
    return this;
  }

  /** Sets the operations to run if all conditions hold. */
  then(...operations: (IRequestOp | IOperation)[]): this {
    this.#success = this.mapOperations(operations);
    return this;
  }

  /** Sets the operations to run otherwise. */
  else(...operations: (IRequestOp | IOperation)[]): this {
    this.#failure = this.mapOperations(operations);
    return this;
  }

  /** Runs the transaction. The keys in the response include the namespace's prefix. */
  async commit(): Promise<ITxnResponse> {
    const [success, failure] = await Promise.all([Promise.all(this.#success), Promise.all(this.#failure)]);
    return this.#kv.txn({ compare: [...this.#compare], success, failure }, this.#options);
  }

  /** Converts builders to the operations of a transaction. */
  mapOperations(operations: (IRequestOp | IOperation)[]): Promise<IRequestOp>[] {
    return operations.map((operation) => ('op' in operation ? operation.op() : Promise.resolve(operation)));
  }
}

function lookUp<Table extends object>(table: Table, name: keyof Table, what: string): Table[keyof Table] {
  if (Object.hasOwn(table, name)) return table[name];
  throw new GRPCInvalidArgumentError(`the ${what} of a condition must be one of ${Object.keys(table).join(', ')}`);
}
