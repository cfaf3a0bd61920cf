import { backoffBudgets } from '@tikv-client/backoff';
import { ServerError } from '@tikv-client/errors';
import { commands } from '@tikv-client/kvproto';
import type { kvrpcpb } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { jsonReady } from '@tikv-client/runtime';
import type { RequestComponents } from '../request/components.js';
import type { KeyHistory } from '../request/mvcc-get-by-key.js';
import { keyHistoryOf, mvccGetByKeyRequest } from '../request/mvcc-get-by-key.js';
import { lazyBackoffer } from '../request/new-backoffer.js';

/** Reads all remaining versions of a key, and its lock. It uses no timestamp, so no lock blocks it. */
export async function readHistory(
  components: RequestComponents,
  key: Uint8Array,
  limits: CallLimits,
): Promise<KeyHistory> {
  return jsonReady(keyHistoryOf(await readMvccInfo(components, key, limits), components.settings));
}

/** Like `readHistory`, but returns the store's message unconverted. */
export function readMvccInfo(
  components: RequestComponents,
  key: Uint8Array,
  limits: CallLimits,
): Promise<kvrpcpb.MvccInfo | undefined> {
  const backoffer = lazyBackoffer(components, backoffBudgets.snapshotGet, limits);
  return components.requester.send(
    commands.MvccGetByKey,
    mvccGetByKeyRequest(key),
    { ...limits, key, backoffer, operation: 'key history' },
    ({ error, info }) => {
      if (error !== '') throw new ServerError({ command: 'MvccGetByKey', message: error });
      return info;
    },
  );
}
