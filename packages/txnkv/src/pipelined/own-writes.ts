import { commands } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { textOf } from '../arguments/bytes.js';
import { bufferBatchGetRequest } from '../request/buffer-batch-get.js';
import { keyErrorOf } from '../request/key-error.js';
import type { RequestComponents } from '../request/components.js';

const nothing = new Uint8Array(0);

/** What the transaction has flushed of these keys, by `textOf` the key; empty: deleted. */
export async function readFlushed(
  { requester, settings }: RequestComponents,
  startTs: bigint,
  keys: readonly Uint8Array[],
  limits: CallLimits,
): Promise<ReadonlyMap<string, Uint8Array>> {
  const found = new Map<string, Uint8Array>();
  const key = (index: number): Uint8Array => keys[index] ?? nothing;
  await requester.sendShards({
    count: keys.length,
    key,
    bytes: (index) => key(index).length,
    maxItems: settings.batchGetKeys,
    maxBytes: settings.batchGetBytes,
    readsValues: true,
    deadline: limits.deadline,
    signal: limits.signal,
    send: async (indexes, batch) =>
      requester.sendToRegion(
        commands.KvBufferBatchGet,
        bufferBatchGetRequest(startTs, indexes.map(key)),
        { ...batch, operation: 'read of flushed writes' },
        ({ error, pairs }) => {
          if (error !== undefined) throw keyErrorOf(error, settings.redactKeys);
          for (const pair of pairs) {
            if (pair.error !== undefined) throw keyErrorOf(pair.error, settings.redactKeys);
            found.set(textOf(pair.key), pair.value);
          }
        },
      ),
  });
  return found;
}
