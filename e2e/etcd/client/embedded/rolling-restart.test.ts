import { expect, onTestFinished, test } from 'vitest';
import { EmbeddedEtcd } from '../embedded-etcd.js';

test('a restart of one member after the other fails no write, doubles none and holds nobody up for long', async () => {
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
      // Not in step with each other, so that some are under way whenever a member stops.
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
  // A member that comes back hears of its leader with the next heartbeat, and clients may wait for it.
  expect(longest).toBeLessThan(110);
  const versions: bigint[] = [];
  const reading = async (): Promise<void> => {
    for await (const { version } of etcd.client().scan({ prefix: '' })) versions.push(version);
  };
  await etcd.run(reading());
  expect(versions).toEqual(written.map(() => 1n));
});
