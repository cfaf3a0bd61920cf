import { decodeBytes } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { PdClient } from '@tikv-client/pd-client';
import { encodedSplitKey, guardSplitKeys } from '@tikv-client/pd-client/internal';

/**
 * Makes `pd.operations.split` reject unencoded keys while `hasEncodedRegions` returns true. The PD client cannot decide
 * that itself, because unencoded split keys are correct for raw data under API v1.
 */
export function rejectUnencodedSplitKeys(pd: PdClient, hasEncodedRegions: () => boolean): void {
  guardSplitKeys(pd.operations, (field, key) => {
    if (hasEncodedRegions() && !isEncoded(key))
      throw new InvalidArgumentError(field, encodedSplitKey, 'an unencoded key');
  });
}

function isEncoded(key: Uint8Array): boolean {
  try {
    return decodeBytes(key).next === key.length;
  } catch {
    return false;
  }
}
