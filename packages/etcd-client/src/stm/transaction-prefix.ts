import { PrefixView } from '@tikv-client/codec';
import type { PairSource, TupleKey, TuplePrefix, ViewCodec } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { PutOptions } from '../kv/operations.js';
import type { SoftwareTransaction, SoftwareTransactionPrefix } from './software-transaction.js';

type Keys = Omit<SoftwareTransaction, 'prefix'>;

/** A typed view in a software transaction. */
export class TransactionPrefix<V, K extends string | TupleKey>
  extends PrefixView<V, object, K>
  implements SoftwareTransactionPrefix<V, K>
{
  readonly #txn: Keys;

  constructor(txn: Keys, prefix: Uint8Array | TuplePrefix, codec: ViewCodec<V>) {
    super(pairsOf(txn), prefix, codec, InvalidArgumentError.of);
    this.#txn = txn;
  }

  put(key: K, value: V, options?: Pick<PutOptions, 'lease'>): void {
    this.#txn.put(this.keyOf(key), this.encodeValue(value), options);
  }

  delete(key: K): void {
    this.#txn.delete(this.keyOf(key));
  }
}

function pairsOf(txn: Keys): PairSource<object> {
  const get = async (key: Uint8Array): Promise<Uint8Array | undefined> => (await txn.get(key))?.value;
  return {
    get,
    batchGet: (keys) => Promise.all(keys.map(get)),
    scan: rejectScan,
    reverseScan: rejectScan,
    scanIterator: rejectScan,
    reverseScanIterator: rejectScan,
  };
}

/** No comparison detects that a key was deleted from a range, so a commit could not validate a scan. */
function rejectScan(): never {
  throw new InvalidArgumentError('a read in a software transaction', 'a get or batchGet', 'a scan');
}
