import { ConfigError } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Simulated, textOf } from '../hostile/simulated.js';

/** Returns a function that lists the options of the process warnings so far. */
function recordWarnings(): () => unknown[] {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  return () => warn.mock.calls.map(([, options]) => options);
}

describe('a deletion with an undefined bound', () => {
  test.each([false, true])('warns once or is rejected, with strictDeleteBounds %s', async (strictDeleteBounds) => {
    const simulated = await Simulated.start({ stores: 1, apiVersion: 'v2' });
    const client = await simulated.client({ apiVersion: 'v2', strictDeleteBounds });
    const warnings = recordWarnings();
    await simulated.run(Promise.all([client.raw.deleteRange({ start: 'log/' }), client.txn.deleteRange({})]));
    await simulated.run(client.raw.prefix('log/').deleteAll());
    await simulated.run(client.raw.scan({ start: 'log/', end: undefined }));
    await simulated.run(client.raw.put('user', 'Ada'));
    await simulated.run(client.runTransaction(async (txn) => txn.put('user', 'Ada')));
    expect(warnings()).toEqual([]);

    const raw = await simulated.timed(() => client.raw.deleteRange({ start: 'log/', end: undefined }));
    const txn = await simulated.timed(() => client.txn.deleteRange({ start: undefined, end: 'z' }));
    const left = await simulated.run(
      Promise.all([client.raw.get('user'), client.runTransaction((one) => one.get('user'))]),
    );
    expect({ errors: [raw.error, txn.error], left: left.map(textOf), warnings: warnings() }).toMatchObject(
      strictDeleteBounds
        ? { errors: [{ field: 'range.end' }, { field: 'range.start' }], left: ['Ada', 'Ada'], warnings: [] }
        : {
            errors: [undefined, undefined],
            left: [undefined, undefined],
            warnings: [{ code: 'TIKV_UNDEFINED_BOUND' }],
          },
    );
  });
});

test('an API v1 client warns once when it has written both kinds of data, and not for reads', async () => {
  const simulated = await Simulated.start({ stores: 1 });
  const client = await simulated.client();
  const warnings = recordWarnings();
  await simulated.run(client.runTransaction(async (txn) => txn.put('a', '1')));
  await simulated.run(Promise.all([client.raw.get('b'), client.health()]));
  expect(warnings()).toEqual([]);
  await simulated.run(Promise.all([client.raw.put('b', '1'), client.raw.delete('c')]));
  expect(warnings()).toEqual([{ code: 'TIKV_MIXED_DATA' }]);
});

describe('a client that assumed API v1 while the stores were down', () => {
  test.each<[string, (client: TikvClient, now: bigint) => Promise<unknown>]>([
    ['raw.get', ({ raw }) => raw.get('a')],
    ['txn.watch', ({ txn }) => txn.watch({ prefix: 'a' })],
    ['txn.collectGarbage', ({ txn, pd }, now) => txn.collectGarbage(pd, now)],
    ['admin.collectGarbage', ({ admin }, now) => admin.collectGarbage(now)],
    ['admin.compact', ({ admin }) => admin.compact()],
    ['admin.regions', ({ admin }) => admin.regions()],
    ['admin.lockWaits', ({ admin }) => admin.lockWaits()],
    ['admin.protectHistory', ({ admin }, timestamp) => admin.protectHistory({ id: 'a', timestamp, ttlSeconds: 60n })],
    ['admin.unprotectHistory', ({ admin }) => admin.unprotectHistory('a')],
    ['admin.checkHistory', ({ admin }, now) => admin.checkHistory(now)],
  ])('can call %s only on an API v1 cluster', async (_name, call) => {
    for (const apiVersion of ['v1', 'v2'] as const) {
      const simulated = await Simulated.start({ stores: 1, apiVersion });
      await simulated.run(simulated.cluster.stopStore(1n));
      const client = await simulated.client({ versionCheckTimeoutMs: 100 });
      expect(await simulated.run(client.admin.regions())).not.toEqual([]);
      await simulated.run(simulated.cluster.startStore(1n));
      const { error } = await simulated.timed(async () => call(client, await client.pd.getTimestamp()));
      expect(error).toEqual(apiVersion === 'v1' ? undefined : expect.any(ConfigError));
    }
  });
});
