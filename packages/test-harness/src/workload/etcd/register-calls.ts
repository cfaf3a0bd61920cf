import { compare, operation } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import type { PerformRegisterCall } from '@tikv-client/workloads';

/**
 * Performs the calls of the register workload (get, put, delete and compare-and-swap on one key) on etcd. The client
 * never resends a write, so each call is applied at most once.
 */
export function registerCalls(client: EtcdClient): PerformRegisterCall {
  return async ({ kind, key, value }, expected) => {
    switch (kind) {
      case 'get': {
        const { kvs, revision } = await client.range(key);
        return { revision: Number(revision), found: kvs[0]?.text ?? null };
      }
      case 'put':
        return { revision: Number((await client.put(key, value)).revision) };
      case 'delete': {
        const { deleted, revision } = await client.delete(key);
        return { revision: Number(revision), changed: deleted > 0n };
      }
      case 'compareAndSwap': {
        const condition = expected === null ? compare.absent(key) : compare.value(key, '=', expected);
        const steps = { success: [operation.put(key, value)], failure: [operation.range(key)] } as const;
        const response = await client.txn({ compare: [condition], ...steps });
        const found = response.succeeded ? undefined : (response.results[0].kvs[0]?.text ?? null);
        return { revision: Number(response.revision), changed: response.succeeded, found };
      }
    }
  };
}
