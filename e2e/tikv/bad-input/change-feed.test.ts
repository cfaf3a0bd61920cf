import { json } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';
import { failure, withTxn } from '../txn/txn-setup.js';
import { failOnStrayRejections } from './no-stray-rejections.js';

failOnStrayRejections();

const range = { prefix: 'a' };

const wrongOptions: readonly (readonly [field: string, options: unknown])[] = [
  ['options', null],
  ['options', new AbortController().signal],
  ['options.since', { since: 1n }],
  ['options.after', { after: 5 }],
  ['options.after', { after: -1n }],
  ['options.after', { after: 1_700_000_000_000n }],
  ['options.after', { after: '460000000000000000' }],
  ['options.after', { after: null }],
  ['options.previous', { previous: 0 }],
  ['options.decodeErrors', { decodeErrors: 'skip' }],
  ['options.protect.autoAcknowledge', { protect: { id: 'copy', autoAcknowledge: 'no' } }],
  ['options.progress', { progress: 'yes' }],
  ['options.bufferBytes', { bufferBytes: 1024 }],
  ['options.bufferBytes', { bufferBytes: Infinity }],
  ['options.protect', { protect: 'copy' }],
  ['options.protect.ttl', { protect: { id: 'copy', ttl: 5n } }],
  ['options.protect.id', { protect: { id: '' } }],
  ['options.protect.id', { protect: { id: 'a/b' } }],
  ['options.protect.ttlSeconds', { protect: { id: 'copy', ttlSeconds: 0n } }],
  ['options.protect.ttlSeconds', { protect: { id: 'copy', ttlSeconds: 60 } }],
  ['timeoutMs', { timeoutMs: 0 }],
  ['signal', { signal: {} }],
];

const watches: Readonly<Record<string, (client: TikvClient, options: never) => Promise<unknown>>> = {
  'txn.watch': (client, options) => client.txn.watch(range, options),
  'raw.watch': (client, options) => client.raw.watch(range, options),
  "a snapshot's view": async (client, options) => (await client.snapshot()).prefix('a').watch(options),
  'a raw view': (client, options) => client.raw.prefix('a').watch(options),
};

describe('watch', () => {
  test.each(Object.entries(watches))('%s rejects wrong options by name', async (_, watch) => {
    const sim = await Simulated.start({ stores: 1, apiVersion: 'v2' });
    const client = await sim.client({ apiVersion: 'v2' });
    for (const [field, options] of wrongOptions) {
      expect(await sim.run(failure(watch(client, options as never)))).toMatchObject({
        code: 'INVALID_ARGUMENT',
        field,
      });
    }
    const future = { after: 2n ** 62n } as never;
    expect(await sim.run(failure(watch(client, future)))).toMatchObject({ code: 'FUTURE_TIMESTAMP' });
    expect(client.debugSnapshot().feeds).toEqual([]);
  });

  test('under API v1, rejects raw keys and keys that begin with r before it sends anything', () =>
    withTxn(async ({ client, cluster }) => {
      const sent = cluster.addFault({ method: 'EventFeed', on: 'request', action: 'delay', delayMs: 0 });
      expect(await failure(client.raw.watch(range))).toMatchObject({ code: 'INVALID_ARGUMENT', field: 'apiVersion' });
      const ranges = [{}, { prefix: 'r' }, { prefix: 'row/' }, { start: 'q' }, { end: 'r\0' }, { start: 'r\xff' }];
      for (const wrong of [...ranges, { start: 'a', end: 'a' }, 'a', undefined]) {
        expect(await failure(client.txn.watch(wrong as never))).toMatchObject({
          code: 'INVALID_ARGUMENT',
          field: 'range',
        });
      }
      expect(sent.taken).toBe(0);
      for (const fine of [{ end: 'r' }, { prefix: 'q' }, { start: 's' }]) await (await client.txn.watch(fine)).close();
      expect([sent.taken > 0, cluster.violations()]).toEqual([true, []]);
    }));
});

test('follow rejects wrong arguments by name before it touches the copy', () =>
  withTxn(async ({ client }) => {
    const callback = (): never => expect.unreachable('no callback may run');
    const valid = { clear: callback, apply: callback, save: callback };
    const wrong: readonly (readonly [field: string, range: unknown, options: unknown])[] = [
      ...wrongOptions
        .filter(([field]) => field.startsWith('options.') || field === 'signal')
        .map(([field, options]) => [field, range, { ...valid, ...(options as object) }] as const),
      ['options', range, undefined],
      ['options.clear', range, { apply: callback }],
      ['options.apply', range, { clear: callback }],
      ['options.save', range, { clear: callback, apply: callback, after: undefined }],
      ['options.onSynced', range, { ...valid, onSynced: true }],
      ['range', {}, valid],
      ['range.prefix', { codec: json() }, valid],
      ['range.start', { prefix: 'a', start: 'b', codec: json() }, valid],
      ['codec', { prefix: 'a', codec: json }, valid],
    ];
    for (const [field, given, options] of wrong) {
      const error = await failure(client.txn.follow(given as never, options as never));
      expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', field });
    }
    const future = { ...valid, after: 2n ** 62n };
    expect(await failure(client.txn.follow(range, future))).toMatchObject({ code: 'FUTURE_TIMESTAMP' });
  }));
