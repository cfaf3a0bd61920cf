// Imports a large file with one record per line in batches, and reads it back page by page.
import { createReadStream } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient, text } from 'tikv-client';
import type { TikvClient } from 'tikv-client';

/** Reads no faster than the store writes: memory stays at one batch, however long the file is. */
async function importLines(client: TikvClient, file: string, batchSize = 5_000): Promise<number> {
  let batch: { key: string; value: string }[] = [];
  let count = 0;
  const flush = async (): Promise<void> => {
    await client.raw.batchPut(batch);
    count += batch.length;
    batch = [];
  };
  for await (const line of createInterface({ input: createReadStream(file), crlfDelay: Infinity })) {
    const [key = '', value = ''] = line.split('\t');
    batch.push({ key: `city/${key}`, value });
    if (batch.length === batchSize) await flush();
  }
  if (batch.length > 0) await flush();
  return count;
}

export async function main(print: (line: string) => void): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'import-'));
  const file = join(folder, 'cities.tsv');
  await writeFile(
    file,
    Array.from({ length: 20_000 }, (_, i) => `${String(i).padStart(5, '0')}\tcity ${i}\n`).join(''),
  );

  const cluster = await createEmbeddedCluster({ stores: 3, regions: 4 });
  const client = await createTikvClient({ pd: cluster.pdEndpoints });
  print(`imported ${await importLines(client, file)} lines`);

  // Pagination: the last key of a page is the cursor for the next one.
  const cities = client.raw.prefix('city/', text());
  const page = await cities.scan({ limit: 3 });
  const next = await cities.scan({ limit: 3, after: page.at(-1)?.key });
  print(`page 1: ${page.map(({ value }) => value).join(', ')}`);
  print(`page 2: ${next.map(({ value }) => value).join(', ')}`);

  await client.close();
  await cluster.close();
  await rm(folder, { recursive: true });
}
