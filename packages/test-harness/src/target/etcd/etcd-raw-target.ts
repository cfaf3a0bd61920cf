import { compare, operation } from '@tikv-client/etcd-client';
import type { EtcdClient, KeyValue } from '@tikv-client/etcd-client';
import { codeOf } from '@tikv-client/workloads';
import type { AttemptInterceptor, Pair, RawTarget } from '@tikv-client/workloads';
import { undeterminedCode } from '@tikv-client/workloads/internal';
import type { RawRequestMessage, RawResponseMessage } from '@tikv-client/workloads/internal';
import { chunks } from './transaction-limit.js';

const none = new Uint8Array(0);

/** Marks, for interceptors, a call that was certainly not applied. */
class NotAppliedError extends Error {
  readonly sent = false;
}

export interface EtcdReads {
  /** Whether to use serializable reads, which any member serves locally and which may be stale. @default false */
  readonly serializable?: boolean | undefined;
}

/**
 * Adapts etcd to `RawTarget`. The etcd client never resends a write, so each call is one attempt, which interceptors
 * see as a TiKV raw command. `next` chooses the client for each call.
 */
export function etcdRawTarget(
  next: () => EtcdClient,
  interceptors: readonly AttemptInterceptor[],
  { serializable }: EtcdReads = {},
): RawTarget {
  const attempt = attemptThrough(interceptors);
  const scan = async (start: Uint8Array, end: Uint8Array, limit: number, descending: boolean): Promise<Pair[]> =>
    (await next().range({ start, end }, { limit, descending, serializable })).kvs.map(pairOf);
  return {
    async get(key) {
      const { value, notFound } = await attempt('RawGet', { key }, async () => {
        const found = (await next().range(key, { serializable })).kvs[0];
        return { value: found?.value ?? none, notFound: found === undefined };
      });
      return notFound === true ? undefined : value;
    },
    async put(key, value) {
      await attempt('RawPut', { key, value }, async () => {
        await next().put(key, value);
        return {};
      });
    },
    async delete(key) {
      await attempt('RawDelete', { key }, async () => {
        await next().delete(key);
        return {};
      });
    },
    async compareAndSwap(key, expected, value) {
      const request = { key, value, previousNotExist: expected === undefined, previousValue: expected ?? none };
      const { succeed, previousNotExist, previousValue } = await attempt('RawCompareAndSwap', request, async () => {
        const condition = expected === undefined ? compare.absent(key) : compare.value(key, '=', expected);
        const response = await next().txn({
          compare: [condition],
          success: [operation.put(key, value)],
          failure: [operation.range(key)],
        });
        const found = response.succeeded ? expected : response.results[0].kvs[0]?.value;
        return { succeed: response.succeeded, previousNotExist: found === undefined, previousValue: found ?? none };
      });
      return { swapped: succeed === true, found: previousNotExist === true ? undefined : previousValue };
    },
    async scan(start, end, limit) {
      const request = { startKey: start, endKey: end, limit };
      return (await attempt('RawScan', request, async () => ({ kvs: await scan(start, end, limit, false) }))).kvs;
    },
    async reverseScan(start, end, limit) {
      const request = { startKey: end, endKey: start, limit, reverse: true };
      return (await attempt('RawScan', request, async () => ({ kvs: await scan(start, end, limit, true) }))).kvs;
    },
    async batchGet(keys) {
      const pairs: Pair[] = [];
      for (const some of chunks(keys))
        pairs.push(
          ...(
            await attempt('RawBatchGet', { keys: some }, async () => {
              const success = some.map((key) => operation.range(key, { serializable }));
              const { results } = await next().txn({ success });
              return {
                pairs: (results as readonly { readonly kvs: KeyValue[] }[]).flatMap(({ kvs }) => kvs.map(pairOf)),
              };
            })
          ).pairs,
        );
      return pairs;
    },
    async batchPut(pairs) {
      // An etcd transaction cannot write a key twice. The last value wins, as in TiKV.
      const last = new Map(pairs.map((pair) => [Buffer.from(pair.key).toString('latin1'), pair]));
      for (const some of chunks([...last.values()]))
        await attempt('RawBatchPut', { pairs: some }, async () => {
          await next().txn({ success: some.map(({ key, value }) => operation.put(key, value)) });
          return {};
        });
    },
    async deleteRange(start, end) {
      await attempt('RawDeleteRange', { startKey: start, endKey: end }, async () => {
        await next().delete({ start, end });
        return {};
      });
    },
  };
}

type Attempt = <Reply extends RawResponseMessage>(
  name: string,
  request: RawRequestMessage,
  work: () => Promise<Reply>,
) => Promise<Reply>;

function attemptThrough(interceptors: readonly AttemptInterceptor[]): Attempt {
  const target = { storeId: 0n, regionId: 0n, address: 'etcd' };
  return async <Reply extends RawResponseMessage>(
    name: string,
    request: RawRequestMessage,
    work: () => Promise<Reply>,
  ) => {
    const call = { target, command: { name }, request, attempt: 1 };
    let next: (one: typeof call) => Promise<unknown> = async () => {
      try {
        return await work();
      } catch (error) {
        throw codeOf(error) === undeterminedCode
          ? error
          : new NotAppliedError('the call was not applied', { cause: error });
      }
    };
    for (const interceptor of interceptors.toReversed()) {
      const inner = next;
      next = (one) => interceptor.intercept(one, inner);
    }
    try {
      return (await next(call)) as Reply;
    } catch (error) {
      throw error instanceof NotAppliedError ? error.cause : error;
    }
  };
}

function pairOf({ key, value }: KeyValue): Pair {
  return { key, value };
}
