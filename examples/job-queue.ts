// A job queue that survives worker crashes. One worker claims a job, and another takes over only if the claim expires.
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { KeyLockedError, createTikvClient, text, tuple } from 'tikv-client';
import type { TikvClient, Transaction } from 'tikv-client';

/** Jobs are ordered by the time at which they become available. A claim moves its job into the future. */
const queueOf = (txn: Transaction) => txn.prefix('job/', { key: tuple('integer', 'string'), value: text() });

/** A worker picks among this many of the oldest jobs. Make it a few times the number of workers. */
const choices = 128;

interface Claim {
  readonly id: string;
  readonly task: string;
  readonly until: number;
}

export function enqueue(txn: Transaction, id: string, task: string, now: number): void {
  queueOf(txn).put([now, id], task);
}

/** Claims a job for `forMs`. After `undefined`, pause and try again. `random` is like `Math.random`. */
export function claim(
  client: TikvClient,
  now: number,
  forMs: number,
  random: () => number,
): Promise<Claim | undefined> {
  return client.runTransaction(
    async (txn) => {
      const queue = queueOf(txn);
      const available = await queue.scan({ end: [now + 1], limit: choices });
      while (available.length > 0) {
        const [job] = available.splice(Math.floor(random() * available.length), 1);
        // Like SQL's SKIP LOCKED: pass over a job that another worker is claiming, or has claimed since the scan.
        const task = job && (await queue.getForUpdate(job.key, { noWait: true }).catch(skipLocked));
        if (job === undefined || task === undefined) continue;
        const [id, until] = [job.key[1], now + forMs];
        queue.delete(job.key);
        queue.put([until, id], task);
        return { id, task, until };
      }
      return undefined;
    },
    // A pessimistic transaction cannot be serializable, which may be the client's default.
    { mode: 'pessimistic', isolation: 'snapshot' },
  );
}

function skipLocked(error: unknown): undefined {
  if (error instanceof KeyLockedError) return undefined;
  throw error;
}

/** Completes a job. Returns false if another worker has taken it over. */
export function finish(client: TikvClient, { id, until }: Claim, result: string): Promise<boolean> {
  return client.runTransaction(async (txn) => {
    const queue = queueOf(txn);
    if ((await queue.get([until, id])) === undefined) return false;
    queue.delete([until, id]);
    txn.put(`done/${id}`, result);
    return true;
  });
}

export async function main(print: (line: string) => void): Promise<void> {
  const cluster = await createEmbeddedCluster({ stores: 3 });
  const client = await createTikvClient({ pd: cluster.pdEndpoints });
  const start = Date.now();
  await client.runTransaction(async (txn) => {
    for (const [i, task] of ['mail', 'report'].entries()) enqueue(txn, String(i), task, start);
  });

  // Two workers claim concurrently, and receive different jobs.
  const [quick, slow] = await Promise.all([
    claim(client, start, 30_000, Math.random),
    claim(client, start, 30_000, Math.random),
  ]);
  if (quick === undefined || slow === undefined) throw new Error('a worker got no job');
  print(`taken: ${[quick.task, slow.task].sort().join(', ')}`);
  print(`finished by its worker: ${await finish(client, quick, 'ok')}`);

  // The other worker stalls. A minute later its job is taken over, so it can no longer complete the job.
  const takeover = await claim(client, start + 60_000, 30_000, Math.random);
  if (takeover?.id !== slow.id) throw new Error('the job was not taken over');
  print(
    `finished by the slow worker: ${await finish(client, slow, 'ok')}, by the new worker: ${await finish(client, takeover, 'ok')}`,
  );

  await client.close();
  await cluster.close();
}
