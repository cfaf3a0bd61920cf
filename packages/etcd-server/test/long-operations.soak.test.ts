import { etcdserverpb as rpc, kvMethods } from '@tikv-client/etcd-proto';
import { expect, onTestFinished, test } from 'vitest';
import { command } from '../src/server/served-member.js';
import { ServedStore } from './served-store.js';
import { newEngine } from './store-driver.js';

const count = 12_000;
/** The most records allowed in one event-loop iteration: the store's largest slice of 5,000, plus a margin. */
const maxPerTurn = 5_100;
const all = { key: Buffer.from('k'), rangeEnd: Buffer.from('l') };

const many = <Item>(item: (at: number) => Item): Item[] => Array.from({ length: count }, (_, at) => item(at));
const putRequest = (key: string, lease = 0n) => rpc.PutRequest.fromPartial({ key: Buffer.from(key), lease });
const fill = () => many((at) => command('put', putRequest(`k${at}`)));

/** Starts a server, and measures the records that its engine reads and writes in each event-loop iteration. */
async function start() {
  const engine = newEngine();
  const [write, getMany, iterate] = [
    engine.write.bind(engine),
    engine.getMany.bind(engine),
    engine.iterate.bind(engine),
  ];
  let records = 0;
  engine.write = (batch) => ((records += batch.operations.length), write(batch));
  engine.getMany = (keys, family) => ((records += keys.length), getMany(keys, family));
  engine.iterate = (options, visit) => iterate(options, (key, value) => ((records += 1), visit(key, value)));
  const served = await ServedStore.start({}, engine);
  onTestFinished(() => served.close());

  /** Runs until `isDone`, and checks that at least `count` records were handled, in bounded slices. */
  const expectSliced = async (isDone: () => boolean, meter = () => records): Promise<void> => {
    const first = meter();
    let [before, peak] = [first, 0];
    await served.clock.runUntil(() => {
      peak = Math.max(peak, meter() - before);
      before = meter();
      return isDone();
    });
    expect(before - first).toBeGreaterThanOrEqual(count);
    expect(peak).toBeLessThan(maxPerTurn);
  };
  const runSliced = async (operation: () => Promise<unknown>, meter?: () => number): Promise<void> => {
    let isDone = false;
    const running = Promise.resolve()
      .then(operation)
      .finally(() => (isDone = true));
    await Promise.all([running, expectSliced(() => isDone, meter)]);
  };
  return { served, expectSliced, runSliced };
}

test('a large batch, range, delete and compaction each take several event-loop iterations', async () => {
  const { served, runSliced } = await start();
  const { store } = served;
  await runSliced(
    () => served.applyBatch(fill()),
    () => store.state.keys.revision,
  );
  expect(store.appliedIndex).toBe(BigInt(count));
  await runSliced(() => served.begin(kvMethods.Range, all));
  await runSliced(() => served.begin(kvMethods.DeleteRange, all));
  await runSliced(() =>
    served.begin(kvMethods.Compact, { revision: BigInt(store.state.keys.revision), physical: true }),
  );
});

test('a transaction with very many puts takes several event-loop iterations', async () => {
  const { served, runSliced } = await start();
  const success = many((at) => ({ request: { $case: 'requestPut', requestPut: putRequest(`k${at}`) } }) as const);
  const txn = command('txn', { compare: [], success, failure: [] });
  await runSliced(
    () => served.applyBatch([txn]),
    () => served.store.state.keys.index.size,
  );
});

test('very many leases are installed from a snapshot, and expire, over several event-loop iterations', async () => {
  const { served, expectSliced, runSliced } = await start();
  const { clock, store } = served;
  await clock.runUntil(served.applyBatch(many((at) => command('leaseGrant', { ID: BigInt(at + 1), TTL: 5n }))));
  const { index, chunks } = store.snapshot();
  await runSliced(() => store.restore(index, chunks));
  served.backend.setLeading(true);
  await expectSliced(() => store.state.leases.size === 0);
});
