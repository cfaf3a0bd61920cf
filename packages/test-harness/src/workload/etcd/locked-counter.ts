import { operation } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { codeOf } from '@tikv-client/workloads';
import type { Invariant } from '@tikv-client/workloads';
import { undeterminedCode } from '@tikv-client/workloads/internal';

/** A counter that is read and written in two steps, so that it loses counts as soon as two hold its lock. */
export class LockedCounter {
  readonly #key: string;
  readonly #tokens: bigint[] = [];
  #raised = 0;
  #unknown = 0;

  constructor(key: string) {
    this.#key = key;
  }

  async raise(client: EtcdClient): Promise<void> {
    const lock = await client.lock(`${this.#key}-lock`, { ttlSeconds: 2, timeoutMs: 10_000 });
    try {
      const count = Number((await client.get(this.#key))?.text ?? 0);
      const step = { compare: [lock.held], success: [operation.put(this.#key, String(count + 1))] };
      const { succeeded } = await client.txn(step);
      if (!succeeded) return;
      this.#raised += 1;
      this.#tokens.push(lock.token);
    } catch (error) {
      if (codeOf(error) === undeterminedCode) this.#unknown += 1;
      throw error;
    } finally {
      // A lock that cannot be given back ends with its lease.
      await lock.unlock().catch(() => undefined);
    }
  }

  async judge(client: EtcdClient): Promise<Invariant> {
    const count = Number((await client.get(this.#key))?.text ?? 0);
    const findings: string[] = [];
    if (count < this.#raised || count > this.#raised + this.#unknown) {
      findings.push(`the counter is ${count} after ${this.#raised} raises and ${this.#unknown} of unknown outcome`);
    }
    const doubled = this.#tokens.find((token, i) => this.#tokens.indexOf(token) !== i);
    if (doubled !== undefined) findings.push(`two held the lock with token ${doubled}`);
    return {
      name: 'nobody shares the lock',
      result: findings.length === 0 ? 'held' : 'violated',
      detail: `${this.#raised} times held, the counter is ${count}`,
      findings,
    };
  }
}
