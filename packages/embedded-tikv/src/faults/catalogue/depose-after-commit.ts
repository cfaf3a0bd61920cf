import type { DeposalError } from '../deposal-error.js';
import { deposalErrors } from '../deposal-error.js';
import { pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

interface Details {
  readonly storeId: bigint;
  readonly error: DeposalError;
}

/** Each leader on a store commits its next write, loses its leadership and fails the write with a region error. */
export const deposeAfterCommit: TikvFault<'depose-after-commit', Details> = {
  name: 'depose-after-commit',
  draw: (random, { storeIds }) => ({
    storeId: pick(random, storeIds, 'storeIds'),
    error: pick(random, deposalErrors, 'errors'),
  }),
  read: (fields) => ({ storeId: fields.id('store_id'), error: fields.oneOf('error', deposalErrors) }),
  perform: async (cluster, { storeId, error }) => {
    if (cluster.deposeAfterCommit === undefined) throw new Error('the cluster does not implement deposeAfterCommit');
    cluster.deposeAfterCommit(storeId, error);
    return () => cluster.deposeAfterCommit?.(storeId, undefined);
  },
  describe: ({ storeId, error }) => `leaders on store ${storeId} fail committed writes with ${error} and step down`,
};
