import type { RpcCall, RpcInterceptor, Transaction } from 'tikv-client';

/**
 * The point at which a client crashes: after all prewrites of a 2PC, after the commit of the primary, or after an async
 * commit.
 */
export type Stage = 'prewrite' | 'primary' | 'async';

/** Simulates a client crash during a commit. After the crash, no request of the transaction reaches a store. */
export class Abandonment implements RpcInterceptor {
  readonly name = 'abandonment';
  /** The number of commit requests that may still be sent. Undefined if the transaction is not abandoned. */
  #commits: number | undefined;
  #isDead = false;
  #die: () => void = () => {};
  readonly #death = new Promise<void>((resolve) => {
    this.#die = resolve;
  });

  async intercept(call: RpcCall, next: (call: RpcCall) => Promise<unknown>): Promise<unknown> {
    if (this.#commits !== undefined && call.command.name === 'KvCommit') {
      if (this.#commits === 0) {
        this.#isDead = true;
        this.#die();
      }
      this.#commits -= 1;
    }
    if (this.#isDead) return new Promise(() => {});
    return next(call);
  }

  /** Commits until the stage `after` is reached, and then resolves, leaving the remaining locks in place. */
  async commit(txn: Transaction, after: Stage): Promise<void> {
    this.#commits = after === 'primary' ? 1 : 0;
    const committing = txn.commit();
    // `commit()` resolves after the primary's commit or an async commit. It never does if the client crashes earlier.
    if (after === 'prewrite') await Promise.race([committing, this.#death]);
    else await committing;
    this.#isDead = true;
    void committing.catch(() => {});
  }
}
