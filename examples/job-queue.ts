// A job queue that survives worker crashes. One worker claims a job, and another takes over only if the claim expires.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient, json } from 'tikv-client';
import type { TikvClient } from 'tikv-client';

interface Job {
  readonly task: string;
  /** The worker that holds the job, and when its claim expires. Absent while the job is waiting. */
  readonly claim?: { readonly worker: string; readonly until: number };
}

const jobs = json<Job>();

/** Claims the first available job for `forMs` and returns its ID, or `undefined` if there is none. */
function claim(client: TikvClient, worker: string, now: number, forMs: number): Promise<string | undefined> {
  return client.runTransaction(async (txn) => {
    for await (const { key, value } of txn.prefix('job/', jobs).scanIterator()) {
      if (value.claim !== undefined && value.claim.until > now) continue;
      txn.prefix('job/', jobs).put(key, { ...value, claim: { worker, until: now + forMs } });
      return key;
    }
    return undefined;
  });
}

/** Completes a job. Returns false if another worker has taken it over. */
function finish(client: TikvClient, worker: string, id: string): Promise<boolean> {
  return client.runTransaction(async (txn) => {
    const view = txn.prefix('job/', jobs);
    if ((await view.get(id))?.claim?.worker !== worker) return false;
    view.delete(id);
    txn.put(`done/${id}`, worker);
    return true;
  });
}

export async function main(print: (line: string) => void): Promise<void> {
  const cluster = await createEmbeddedCluster({ stores: 3 });
  const client = await createTikvClient({ pd: cluster.pdEndpoints });
  await client.runTransaction(async (txn) => {
    for (const [i, task] of ['mail', 'report', 'backup'].entries()) txn.prefix('job/', jobs).put(String(i), { task });
  });

  const start = Date.now();
  // Two workers claim concurrently. One gets a write conflict, retries, and receives a different job.
  const taken = await Promise.all([claim(client, 'a', start, 30_000), claim(client, 'b', start, 30_000)]);
  print(`taken: ${taken.sort((a = '', b = '') => a.localeCompare(b)).join(', ')}`);
  const [first = ''] = taken;
  const holder = (await client.snapshot().then((snapshot) => snapshot.prefix('job/', jobs).get(first)))?.claim?.worker;
  print(`finished by its worker: ${await finish(client, holder ?? '', first)}`);

  // The other worker stalls. A minute later its job is taken over, so it can no longer complete the job.
  const [, second = ''] = taken;
  const slow = holder === 'a' ? 'b' : 'a';
  print(`taken over: ${await claim(client, 'c', start + 60_000, 30_000)}`);
  print(
    `finished by the slow worker: ${await finish(client, slow, second)}, by the new worker: ${await finish(client, 'c', second)}`,
  );

  await client.close();
  await cluster.close();
}
