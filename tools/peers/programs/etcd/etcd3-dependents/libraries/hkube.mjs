// Two HKube services. One registers itself and writes the status of jobs, and the other watches them.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import Etcd from '@hkube/etcd';

export async function start(hosts) {
  const [host, port] = hosts[0].split(':');
  const open = (serviceName) =>
    new Etcd({ host, port: Number(port), serviceName, instanceId: 'only', clientOptions: { hosts } });
  const [worker, observer] = [open('worker'), open('observer')];
  const [written, seen] = [[], []];
  observer.jobs.status.on('change', ({ jobId, status }) => seen.push(`${jobId} ${status}`));
  return {
    async open() {
      await worker.discovery.register({ data: { state: 'ready' } });
      // This watch has to survive every fault.
      await observer.jobs.status.watch();
    },
    async use({ round }) {
      assert.deepEqual(await observer.discovery.list({ serviceName: 'worker' }), [{ state: 'ready' }]);

      const jobId = `job-${round}`;
      assert.equal((await worker.jobs.status.acquireLock({ jobId })).success, true);
      assert.equal((await observer.jobs.status.acquireLock({ jobId })).success, false);
      await worker.jobs.status.set({ jobId, status: 'active' });
      written.push(`${jobId} active`);
      // `update` is a software transaction.
      assert.equal(await worker.jobs.status.update({ jobId, status: 'completed' }), true);
      written.push(`${jobId} completed`);
      await worker.jobs.status.releaseLock({ jobId });
      assert.equal((await observer.jobs.status.acquireLock({ jobId })).success, true);
      await observer.jobs.status.releaseLock({ jobId });

      const signal = AbortSignal.timeout(30_000);
      while (!seen.includes(`${jobId} completed`)) await once(observer.jobs.status, 'change', { signal });
      // This covers all rounds so far. The watch may also have seen writes that were not acknowledged.
      assert.deepEqual(
        seen.filter((change) => written.includes(change)),
        written,
      );
    },
    async close() {
      await observer.jobs.status.unwatch();
      await worker._client.leaser.revoke();
    },
  };
}
