import { operation } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { codeOf } from '@tikv-client/workloads';
import type { Invariant } from '@tikv-client/workloads';
import { undeterminedCode } from '@tikv-client/workloads/internal';

/** A counter that is read and written in separate steps, so that it loses increments if two clients hold its lock. */
export class LockedCounter {
  readonly #key: string;
  readonly #tokens: bigint[] = [];
  #increments = 0;
  #unknown = 0;

  constructor(key: string) {
    this.#key = key;
  }

  async increment(client: EtcdClient): Promise<void> {
    const lock = await client.lock(`${this.#key}-lock`, { ttlSeconds: 2, timeoutMs: 10_000 });
    try {
      const count = Number((await client.get(this.#key))?.text ?? 0);
      const step = { compare: [lock.held], success: [operation.put(this.#key, String(count + 1))] };
      const { succeeded } = await client.txn(step);
      if (!succeeded) return;
      this.#increments += 1;
      this.#tokens.push(lock.token);
    } catch (error) {
      if (codeOf(error) === undeterminedCode) this.#unknown += 1;
      throw error;
    } finally {
      // A lock that cannot be released expires with its lease.
      await lock.unlock().catch(() => undefined);
    }
  }

  async check(client: EtcdClient): Promise<Invariant> {
    const count = Number((await client.get(this.#key))?.text ?? 0);
    const findings: string[] = [];
    if (count < this.#increments || count > this.#increments + this.#unknown) {
      findings.push(
        `the counter is ${count} after ${this.#increments} increments and ${this.#unknown} of unknown outcome`,
      );
    }
    const doubled = this.#tokens.find((token, i) => this.#tokens.indexOf(token) !== i);
    if (doubled !== undefined) findings.push(`two clients held the lock with token ${doubled}`);
    return {
      name: 'nobody shares the lock',
      title: 'the lock is mutually exclusive',
      result: findings.length === 0 ? 'held' : 'violated',
      detail: `${this.#increments} acquisitions, the counter is ${count}`,
      findings,
    };
  }
}
