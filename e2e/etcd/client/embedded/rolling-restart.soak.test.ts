import { expect, onTestFinished, test } from 'vitest';
import { EmbeddedEtcd } from '../embedded-etcd.js';

test('a rolling restart fails no write, duplicates none and delays none for long', async () => {
  const etcd = await EmbeddedEtcd.start({ members: 3, withUsers: false });
  onTestFinished(() => etcd.close());
  const { clock, cluster } = etcd;
  const written: string[] = [];
  const failures: unknown[] = [];
  let longest = 0;
  let isOver = false;
  const writers = Array.from({ length: 32 }, async (_, writer) => {
    const client = etcd.client({}, `client-${writer}`);
    for (let number = 0; !isOver; number += 1) {
      const began = clock.monotonic();
      const key = `${writer}/${number}`;
      await client.put(key, '').then(
        () => written.push(key),
        (error: unknown) => failures.push(error),
      );
      longest = Math.max(longest, clock.monotonic() - began);
      // Stagger the writers, so that some writes are in flight whenever a member stops.
      await clock.sleep((7 * writer + 3 * number) % 20);
    }
  });
  for (const { name } of cluster.members) {
    await etcd.run(clock.sleep(100));
    await etcd.run(cluster.restartMember(name));
  }
  isOver = true;
  await etcd.run(Promise.all(writers));
  expect(failures).toEqual([]);
  // A restarted member learns its leader with the next heartbeat, and clients may have to wait for that.
  expect(longest).toBeLessThan(110);
  const versions: bigint[] = [];
  const reading = async (): Promise<void> => {
    for await (const { version } of etcd.client().scan({ prefix: '' })) versions.push(version);
  };
  await etcd.run(reading());
  expect(versions).toEqual(written.map(() => 1n));
});
