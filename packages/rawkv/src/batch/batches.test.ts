import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { RegionRequester, ShardJob } from '@tikv-client/region-request';
import { systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { resolveRawClientOptions } from '../options.js';
import { RawBatches } from './batches.js';
import { ByteList } from './byte-list.js';

const perRequest = 10;

test('a batch get holds its keys as objects only while their request is in flight', async () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const made: WeakRef<Uint8Array>[] = [];
  class WatchedList extends ByteList {
    override at(index: number): Uint8Array {
      const key = super.at(index);
      made.push(new WeakRef(key));
      return key;
    }
  }
  const keys = new WatchedList(1000);
  for (let i = 0; i < 1000; i += 1) keys.push(Buffer.from(`key ${i}`));
  const requested: string[] = [];
  let held = Infinity;
  const requester = {
    sendShards: async ({ count, key, send }: ShardJob) => {
      for (let from = 0; from < count; from += perRequest) {
        const indexes = Array.from({ length: perRequest }, (_, i) => from + i);
        for (const index of indexes) key(index);
        await send(indexes, {} as never);
      }
      // The target of a weak reference stays alive until the end of the current job.
      await new Promise<void>((resolve) => systemClock.nextTurn(resolve));
      collect();
      held = made.filter((one) => one.deref() !== undefined).length;
    },
    sendToRegion: async (_command: unknown, request: { readonly keys: readonly Uint8Array[] }) => {
      requested.push(...request.keys.map((key) => Buffer.from(key).toString()));
      return Promise.resolve();
    },
  };
  const batches = new RawBatches(requester as unknown as RegionRequester, resolveRawClientOptions());
  await batches.get(keys, '', {} as never, { deadline: Infinity, signal: undefined });
  expect(requested).toEqual(Array.from({ length: 1000 }, (_, i) => `key ${i}`));
  expect(made).toHaveLength(1000);
  expect(held).toBeLessThanOrEqual(perRequest);
});
