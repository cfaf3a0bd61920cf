import { fileURLToPath } from 'node:url';
import { createTikvClient } from 'tikv-client';
import { rawKey, txnKey } from '../load/keys.js';
import { startPinned } from '../measure/processes.js';
import type { Server } from '../measure/processes.js';
import { recordCount, valueBytes } from '../measure/settings.js';

const embeddedCli = fileURLToPath(new URL('../../../../packages/embedded-tikv/dist/cli/main.js', import.meta.url));

/** An embedded cluster in a separate process. */
export function startCluster(regions = 4, stores = 3, ...flags: string[]): Promise<Server> {
  return startPinned([process.execPath, embeddedCli, '--stores', `${stores}`, '--regions', `${regions}`, ...flags]);
}

export function pdOf(cluster: Server): string[] {
  return (JSON.parse(cluster.firstLine) as { pd: string[] }).pd;
}

/** Writes `recordCount` adjacent raw keys, which lie in one region. */
export async function fillRaw(pd: readonly string[], length = valueBytes): Promise<void> {
  await fillRawKeys(pd, rawKey, length);
}

/** Writes `recordCount` raw keys that are spread over all regions. */
export async function fillRawAnywhere(pd: readonly string[], length = valueBytes): Promise<void> {
  await fillRawKeys(pd, txnKey, length);
}

async function fillRawKeys(pd: readonly string[], key: (index: number) => Buffer, length: number): Promise<void> {
  await using client = await createTikvClient({ pd: [...pd] });
  const value = Buffer.alloc(length);
  await client.raw.batchPut(Array.from({ length: recordCount }, (_, index) => ({ key: key(index), value })));
}

export async function fillTxn(pd: readonly string[], length = valueBytes): Promise<void> {
  await using client = await createTikvClient({ pd: [...pd] });
  const value = Buffer.alloc(length);
  await client.runTransaction(async (txn) => {
    for (let index = 0; index < recordCount; index += 1) {
      txn.put(txnKey(index), value);
    }
  });
}
