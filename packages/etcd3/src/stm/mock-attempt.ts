import { STMConflictError } from '../errors.js';
import { Range } from '../kv/range.js';
import type { KeyCalls } from '../kv/request-builder.js';
import { CompareResult, CompareTarget } from '../rpc/enums.js';
import { absent } from '../rpc/kv-conversion.js';
import type * as kv from '../rpc/kv-messages.js';
import type { KVClient } from '../services/clients.js';

/** Runs a software transaction on a mock, which receives a `range` for each read and a `txn` for each commit. */
export async function transactOnMock<Result>(
  mock: KVClient,
  work: (calls: KeyCalls) => Promise<Result>,
  retries: number,
): Promise<Result> {
  for (let left = retries; left >= 0; left -= 1) {
    const compare: kv.ICompare[] = [];
    const success: kv.IRequestOp[] = [];
    const result = await work({
      async range(request) {
        const key = request.key as Buffer;
        const write = success.findLast((one) => replaces(one, key));
        if (write !== undefined) {
          const kvs = write.request_put === undefined ? [] : [write.request_put as kv.IKeyValue];
          return { kvs, header: absent, more: false, count: String(kvs.length) };
        }
        const response = await mock.range(request);
        const mod_revision = response.kvs[0]?.mod_revision ?? 0;
        compare.push({ key, result: CompareResult.Equal, target: CompareTarget.Mod, mod_revision });
        return response;
      },
      async put(request) {
        success.push({ request_put: request });
        return { header: absent, prev_kv: absent };
      },
      async deleteRange(request) {
        success.push({ request_delete_range: request });
        return { prev_kvs: [], header: absent, deleted: '1' };
      },
    });
    if ((await mock.txn({ compare, success, failure: [] })).succeeded) return result;
  }
  throw new STMConflictError();
}

function replaces({ request_put: put, request_delete_range: deletion }: kv.IRequestOp, key: Buffer): boolean {
  if (deletion?.range_end?.length) return new Range(deletion.key ?? '', deletion.range_end).includes(key);
  return put?.ignore_value !== true && (put ?? deletion)?.key?.equals(key) === true;
}
