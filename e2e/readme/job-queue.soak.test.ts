import { SeededRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { claim, enqueue, finish } from '../../examples/job-queue.js';
import { withTxn } from '../tikv/txn/txn-setup.js';

test('32 workers of the job queue finish each job once, with at most 1.5 attempts to claim it', async () =>
  withTxn(
    async ({ client, other, setup }) => {
      const ids = Array.from({ length: 200 }, (_, id) => String(id));
      await other.runTransaction(async (txn) => ids.forEach((id) => enqueue(txn, id, 'task', 0)));
      const finished: string[] = [];
      const random = new SeededRandom(1);
      const next = () => claim(client, 0, 1000, () => random.next());
      const work = async (): Promise<void> => {
        for (let job = await next(); job !== undefined; job = await next()) {
          expect(await finish(client, job, 'ok')).toBe(true);
          finished.push(job.id);
        }
      };
      await Promise.all(Array.from({ length: 32 }, work));
      expect(finished.sort()).toEqual(ids.sort());
      const attempts = new Set(setup.requests<{ version: bigint }>('KvScan').map(({ version }) => version));
      expect(attempts.size / ids.length).toBeLessThanOrEqual(1.5);
    },
    { txn: { onePhaseCommit: true, asyncCommit: true } },
  ));

test('the job queue works on a client whose default is serializable', async () =>
  withTxn(
    async ({ client }) => {
      await client.runTransaction(async (txn) => enqueue(txn, '1', 'task', 0));
      const job = await claim(client, 0, 1000, () => 0);
      expect(job && (await finish(client, job, 'ok'))).toBe(true);
    },
    { txn: { isolation: 'serializable' } },
  ));
