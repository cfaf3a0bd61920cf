import type { Clock, Random } from '@tikv-client/runtime';
import type { ObserveWork } from './observed-work.js';
import type { RetryCause } from './retry-cause.js';
import type { TxnRequester } from './txn-requester.js';
import type { TxnSettings } from './txn-settings.js';

/** The components that send requests. */
export interface RequestComponents {
  readonly requester: TxnRequester;
  readonly clock: Clock;
  readonly random: Random;
  readonly settings: TxnSettings;
  /** Records the cause of each retry, if a caller needs it. */
  readonly retryCause?: RetryCause | undefined;
  /** Wraps multi-request work, if metrics or tracing are enabled. */
  readonly observe?: ObserveWork | undefined;
}
