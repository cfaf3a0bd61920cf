import assert from 'node:assert/strict';
import type { CopyReason, FollowOptions, TikvClient, TxnRange } from 'tikv-client';
import { failure, text } from '../txn/txn-setup.js';

type Step = 'clear' | 'apply' | 'save';

/** A consumer whose copy and position outlive its runs, as a database would. It does not store the two atomically. */
export class Mirror {
  readonly copy = new Map<string, string>();
  readonly copyReasons: CopyReason[] = [];
  position: string | undefined;
  /** Called after each step has taken effect. It can delay the consumer, or crash it by throwing. */
  afterStep: ((step: Step) => unknown) | undefined;
  readonly #range: TxnRange;

  constructor(range: TxnRange) {
    this.#range = range;
  }

  /** Follows the range. At every `onSynced`, asserts that the copy equals a snapshot at the reported timestamp. */
  follow(client: TikvClient, options: Partial<FollowOptions> = {}): Promise<never> {
    return client.txn.follow(this.#range, {
      after: this.position,
      clear: (reason) => {
        this.copyReasons.push(reason);
        this.copy.clear();
        return this.afterStep?.('clear');
      },
      apply: ({ changes }) => {
        for (const { key, value } of changes) {
          if (value === undefined) this.copy.delete(text(key) as string);
          else this.copy.set(text(key) as string, text(value) as string);
        }
        return this.afterStep?.('apply');
      },
      save: (position) => {
        this.position = position;
        return this.afterStep?.('save');
      },
      ...options,
      onSynced: async (timestamp) => {
        using snapshot = await client.snapshot({ timestamp, timeoutMs: 60_000 });
        const pairs = await snapshot.scan(this.#range, { limit: 1000, timeoutMs: 60_000 });
        assert.deepEqual(this.copy, new Map(pairs.map(({ key, value }) => [text(key), text(value)])));
        await options.onSynced?.(timestamp);
      },
    });
  }

  /** Follows the range until the copy has everything that `work` commits. `work` begins once the copy is exact. */
  async sync(client: TikvClient, options: Partial<FollowOptions> = {}, work?: () => Promise<unknown>): Promise<void> {
    const [stop, done] = [new AbortController(), new Error('in sync')];
    let goal: bigint | undefined;
    let working: Promise<void> | undefined;
    const onSynced = (timestamp: bigint): void => {
      working ??= (async () => {
        await work?.();
        goal = await client.pd.getTimestamp();
      })().catch((error: unknown) => stop.abort(error));
      if (goal !== undefined && timestamp >= goal) stop.abort(done);
    };
    const error = await failure(this.follow(client, { ...options, onSynced, signal: stop.signal }));
    if (error !== done) throw error;
  }
}
