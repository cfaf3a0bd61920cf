import { InvalidArgumentError, UndeterminedError } from '@tikv-client/errors';
import { describe, expect, test } from 'vitest';
import { Simulated, textOf } from '../hostile/simulated.js';

const atomic = { raw: { atomic: true } };

describe('updates of a raw key', () => {
  test('fifty callers of one client share a few swaps, and each gets a distinct sum', async () => {
    const simulated = await Simulated.start();
    const { raw } = await simulated.client(atomic);
    simulated.tap.reset();
    const sums = await simulated.run(Promise.all(Array.from({ length: 50 }, async () => raw.increment('hits'))));
    expect(sums.toSorted((a, b) => Number(a - b))).toEqual(Array.from({ length: 50 }, (_, i) => BigInt(i + 1)));
    expect(simulated.tap.count('RawCompareAndSwap')).toBeLessThanOrEqual(2);
    expect(await simulated.run(raw.increment('hits', -8n))).toBe(42n);
  });

  test('an update that throws or changes nothing does not affect the other callers', async () => {
    const simulated = await Simulated.start();
    const { raw } = await simulated.client(atomic);
    await simulated.run(raw.put('key', 'a'));
    const broken = simulated.outcome(() =>
      raw.update('key', () => {
        throw new Error('mine');
      }),
    );
    const [changed, same, failed] = await simulated.run(
      Promise.all([
        raw.update('key', (value) => `${textOf(value)}b`),
        raw.update('key', () => undefined),
        broken,
        raw.update('key', (value) => `${textOf(value)}c`),
      ]),
    );
    expect([textOf(changed), textOf(same), failed.error]).toEqual(['ab', 'ab', new Error('mine')]);
    expect(textOf(await simulated.run(raw.get('key')))).toBe('abc');
    const { error } = await simulated.timed(() => raw.increment('key'));
    expect(error).toBeInstanceOf(InvalidArgumentError);
  });

  test('a swap whose response is lost fails all its callers, and no later ones', async () => {
    const simulated = await Simulated.start();
    const { raw } = await simulated.client(atomic);
    simulated.cluster.addFault({ method: 'RawCompareAndSwap', on: 'reply', action: 'drop', times: 1 });
    const outcomes = Array.from({ length: 5 }, async () =>
      simulated.outcome(() => raw.increment('hits', 1, { timeoutMs: 2000 })),
    );
    for (const { error } of await simulated.run(Promise.all(outcomes))) expect(error).toBeInstanceOf(UndeterminedError);
    expect(await simulated.run(raw.increment('hits', 10))).toBe(15n);
  });

  test.each([1, 2, 3])('no increment counts twice while stores stop and responses are lost (%i)', async (seed) => {
    const simulated = await Simulated.start({ electionTimeoutMs: 100 });
    const { cluster, clock } = simulated;
    const random = simulated.random.fork(`increments ${seed}`);
    const clients = [await simulated.client(atomic, 'a'), await simulated.client(atomic, 'b')];
    let [succeeded, open] = [0, 0];
    const callers = clients.flatMap(({ raw }) =>
      Array.from({ length: 8 }, async () => {
        for (let i = 0; i < 20; i += 1) {
          const { error } = await simulated.outcome(() => raw.increment('hits', 1, { timeoutMs: 3000 }));
          if (error === undefined) succeeded += 1;
          else if (error instanceof UndeterminedError) open += 1;
          await clock.sleep(random.below(40));
        }
      }),
    );
    const injectFaults = async (): Promise<void> => {
      for (let i = 0; i < 6; i += 1) {
        await clock.sleep(random.below(100));
        const on = random.below(2) === 0 ? 'reply' : 'request';
        cluster.addFault({
          method: 'RawCompareAndSwap',
          on,
          action: random.below(2) === 0 ? 'drop' : 'error',
          times: 1,
        });
        const storeId = BigInt(1 + random.below(3));
        await cluster.stopStore(storeId);
        await clock.sleep(300);
        await cluster.startStore(storeId);
      }
    };
    await simulated.run(Promise.all([...callers, injectFaults()]));
    const total = Number(textOf(await simulated.run(clients[0]?.raw.get('hits') ?? Promise.resolve(undefined))));
    expect(open).toBeGreaterThan(0);
    expect(succeeded).toBeGreaterThan(100);
    expect(total).toBeGreaterThanOrEqual(succeeded);
    expect(total).toBeLessThanOrEqual(succeeded + open);
  });
});

test('iterators stop at their limit, and request no more', async () => {
  const simulated = await Simulated.start();
  const { raw } = await simulated.client({ raw: { scanPagePairs: 4 } });
  const keys = Array.from({ length: 20 }, (_, i) => `k${String(i).padStart(2, '0')}`);
  await simulated.run(raw.batchPut(keys.map((key) => ({ key, value: 'v' }))));
  const collect = async (limit: number, reverse: boolean): Promise<(string | undefined)[]> => {
    const found: (string | undefined)[] = [];
    const pairs = reverse ? raw.reverseScanIterator({}, { limit }) : raw.scanIterator({}, { limit });
    for await (const { key } of pairs) found.push(textOf(key));
    return found;
  };
  for (const limit of [1, 4, 6, 50]) {
    expect(await simulated.run(collect(limit, false))).toEqual(keys.slice(0, limit));
    expect(await simulated.run(collect(limit, true))).toEqual(keys.toReversed().slice(0, limit));
  }
  simulated.tap.reset();
  await simulated.run(collect(4, false));
  expect(simulated.tap.count('RawScan')).toBe(1);
});
