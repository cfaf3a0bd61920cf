import { OptionWarnings } from '@tikv-client/errors';
import type { ContextFields } from '@tikv-client/region-request';
import type { TransactionOptions } from '../transaction/transaction-options.js';

const contextNames = {
  isolationLevel: true,
  priority: true,
  notFillCache: true,
  syncLog: true,
  resolvedLocks: true,
  committedLocks: true,
  taskId: true,
  resourceGroupTag: true,
  resourceControlContext: true,
  requestSource: true,
  txnSource: true,
  diskFullOpt: true,
  isRetryRequest: true,
  traceId: true,
  traceControlFlags: true,
} satisfies Record<keyof ContextFields, true>;

/** Warns once about each unknown name in the `context` and `lifecycleHooks` of one client's transactions. */
export class NestedOptions {
  readonly #warnings = new OptionWarnings('The TiKV client', 'TIKV_UNKNOWN_OPTION');

  check(options: Pick<TransactionOptions, 'context' | 'lifecycleHooks'> | undefined): void {
    this.#warnings.check('context', options?.context, contextNames);
    if (!options?.lifecycleHooks) return;
    // The hooks may be methods of an object that also has state.
    const hooks = Object.entries(options.lifecycleHooks).filter(([, hook]) => typeof hook === 'function');
    this.#warnings.check('lifecycleHooks', Object.fromEntries(hooks), ['pre', 'post']);
  }
}
