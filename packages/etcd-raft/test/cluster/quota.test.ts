import { etcdserverpb, kvMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import { afterEach, expect, test } from 'vitest';
import { everyEngine, needEngine } from '../../../etcd-server/test/engines.js';
import { ServedCluster } from './clients.js';

const bytes = (text: string): Uint8Array => Buffer.from(text);

let served: ServedCluster | undefined;

afterEach(async () => {
  await served?.close();
});

test.for(everyEngine)('space that was freed on %s is still free after a restart', async (engine, context) => {
  needEngine(engine, context);
  served = await ServedCluster.start({ members: 1, engine, services: { quotaBytes: 81_920 } });
  const { cluster } = served;
  const alarms = async () => (await served!.run(served!.call(0, maintenanceMethods.Alarm, {}))).alarms;
  // Each put alone fits the quota, so all puts that arrive before the first one is applied are admitted.
  const keys = ['a', 'b', 'c', 'd', 'e'];
  await served.run(Promise.allSettled(keys.map((key) => served!.put(0, key, 'x'.repeat(20_000)))));
  const [raised] = await alarms();
  expect(raised).toMatchObject({ alarm: etcdserverpb.AlarmType.NOSPACE });
  const { header } = await served.run(served.call(0, kvMethods.DeleteRange, { key: bytes('a'), rangeEnd: bytes('f') }));
  await served.run(served.call(0, kvMethods.Compact, { revision: header!.revision, physical: true }));
  await served.run(served.call(0, maintenanceMethods.Defragment, {}));
  await served.run(served.call(0, maintenanceMethods.Alarm, { ...raised, action: 2 }));
  await served.run(cluster.restartMember(cluster.members[0]!.name));
  await served.run(served.put(0, 'f', 'x'.repeat(20_000)));
  expect(await alarms()).toEqual([]);
});
