// A queue of jobs whose workers may die: a job is done by one worker, and done again only if that one went silent.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient, json } from 'tikv-client';
import type { TikvClient } from 'tikv-client';

interface Job {
  readonly task: string;
  /** Who works on it, and until when nobody else may; absent while it waits. */
  readonly claim?: { readonly worker: string; readonly until: number };
}

const jobs = json<Job>();

/** Takes the first job that nobody works on, for `forMs`; undefined when there is none. */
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

/** Ends a job, unless somebody else has taken it over meanwhile. */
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
  // Two workers ask at once: the transactions see to it that they get different jobs.
  const taken = await Promise.all([claim(client, 'a', start, 30_000), claim(client, 'b', start, 30_000)]);
  print(`taken: ${taken.sort((a = '', b = '') => a.localeCompare(b)).join(', ')}`);
  const [first = ''] = taken;
  const holder = (await client.snapshot().then((snapshot) => snapshot.prefix('job/', jobs).get(first)))?.claim?.worker;
  print(`finished by its worker: ${await finish(client, holder ?? '', first)}`);

  // The other worker dies. A minute later its job is taken over, and if it was only slow, it learns that it is too late.
  const [, second = ''] = taken;
  const slow = holder === 'a' ? 'b' : 'a';
  print(`taken over: ${await claim(client, 'c', start + 60_000, 30_000)}`);
  print(
    `finished by the slow worker: ${await finish(client, slow, second)}, by the new worker: ${await finish(client, 'c', second)}`,
  );

  await client.close();
  await cluster.close();
}
