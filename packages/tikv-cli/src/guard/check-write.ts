import type { TikvClient } from 'tikv-client';
import type { Context } from '../context/context.js';
import type { Range } from '../format/range.js';
import { checkKindForWrite } from './data-kind.js';
import { checkOutsideTidb } from './tidb-keys.js';

export interface WriteFlags {
  readonly raw?: boolean;
  readonly force?: boolean;
}

/** Connects, and rejects a write to `range` that would damage the cluster. `--force` skips the checks. */
export async function connectForWrite(context: Context, range: Range, { raw, force }: WriteFlags): Promise<TikvClient> {
  const client = await context.connect();
  if (force === true) return client;
  await checkKindForWrite(client, raw === true ? 'raw' : 'txn', context.call);
  if (raw !== true) await checkOutsideTidb(client, range, context.call);
  return client;
}
