import fc from 'fast-check';
import { afterEach, describe, expect, test } from 'vitest';
import type { Checkpoint } from '../src/state/membuffer/mem-buffer.js';
import { MemBuffer } from '../src/state/membuffer/mem-buffer.js';
import { ReadView } from '../src/snapshot/read-view.js';
import { SnapshotReader } from '../src/snapshot/snapshot-reader.js';
import { ModelStores } from './model-stores.js';
import { ScriptedStores, text, utf8 } from './scripted-stores.js';

let made: ScriptedStores | undefined;
afterEach(async () => {
  await made?.background.close();
  made = undefined;
});

/** A transaction's reads over stores that hold `stored`, with regions that begin at `splits`. */
function transaction(stored: readonly string[], splits: readonly string[]) {
  const data = new ModelStores();
  for (const key of stored) data.values.set(key, 'stored');
  const on = (made = new ScriptedStores(splits, data.serve, { scanPagePairs: 8 }));
  const buffer = new MemBuffer(on.components.settings);
  const view = new ReadView(on.components, new SnapshotReader(on.components, 100n), buffer);
  const scan = async (start: string, end: string, limit: number, reverse = false): Promise<string[]> => {
    const pairs = await on.run(view.scan({ start, end }, { limit }, reverse));
    const found = pairs.map(({ key, value }) => `${text(key)}=${text(value)}`);
    // The caller owns the results of a scan, and may change them.
    for (const { key, value } of pairs) for (const bytes of [key, value]) bytes.fill(0xff);
    return found;
  };
  return { on, buffer, scan };
}

describe('scans over own writes', () => {
  test.each([false, true])(
    'popping entries off a queue needs a linear number of requests (from its end: %s)',
    async (reverse) => {
      const keys = Array.from({ length: 200 }, (_, i) => `q${String(i).padStart(3, '0')}`);
      const expected = reverse ? keys.toReversed() : keys;
      for (const [limit, most] of [
        [1, 210],
        [5, 90],
      ] as const) {
        const { on, buffer, scan } = transaction(keys, ['q050', 'q100']);
        for (let taken = 0; taken < keys.length; taken += limit) {
          const found = await scan('q', 'r', limit, reverse);
          expect(found).toEqual(expected.slice(taken, taken + limit).map((key) => `${key}=stored`));
          for (const pair of found) buffer.delete(utf8(pair.slice(0, 4)));
        }
        expect(await scan('q', 'r', limit, reverse)).toEqual([]);
        expect(on.seen.length).toBeLessThan(most);
      }
    },
  );

  test('deletes that no scan has seen are skipped once, with growing pages', async () => {
    const keys = Array.from({ length: 200 }, (_, i) => `q${String(i).padStart(3, '0')}`);
    const { on, buffer, scan } = transaction([...keys, 'z'], []);
    for (const key of keys) buffer.delete(utf8(key));
    expect(await scan('a', '', 1)).toEqual(['z=stored']);
    expect(on.seen.map(({ request }) => request.limit).slice(0, 6)).toEqual([1, 2, 4, 8, 8, 8]);
    on.seen.length = 0;
    expect(await scan('a', '', 1)).toEqual(['z=stored']);
    expect(on.seen).toHaveLength(1);
  });

  test('reaching the end of a region does not grow the page', async () => {
    const { on, scan } = transaction(['a', 'm', 'n', 'o', 'p', 'q'], ['b', 'c', 'd']);
    expect(await scan('', '', 2)).toEqual(['a=stored', 'm=stored']);
    expect(on.seen.map(({ request }) => request.limit)).toEqual([2, 1, 1, 1]);
  });

  test('matches a model of two overlaid maps, after any writes, reverts and scans', async () => {
    const names = ['a', 'a\0', 'a\0\0', 'b', 'c', 'c\0', 'd', 'e', 'f'];
    const key = fc.constantFrom(...names);
    const step = fc.oneof(
      { weight: 3, arbitrary: fc.record({ do: fc.constant('delete' as const), key }) },
      { weight: 2, arbitrary: fc.record({ do: fc.constant('put' as const), key }) },
      { weight: 1, arbitrary: fc.record({ do: fc.constant('checkpoint' as const) }) },
      { weight: 1, arbitrary: fc.record({ do: fc.constant('revert' as const) }) },
      {
        weight: 6,
        arbitrary: fc.record({
          do: fc.constant('scan' as const),
          start: fc.constantFrom('', ...names),
          end: fc.constantFrom('', ...names),
          limit: fc.integer({ min: 1, max: 4 }),
          reverse: fc.boolean(),
        }),
      },
    );
    await fc.assert(
      fc.asyncProperty(fc.subarray(names), fc.array(step, { maxLength: 40, size: 'max' }), async (stored, steps) => {
        const { on, buffer, scan } = transaction(stored, ['a\0', 'd']);
        const written = new Map<string, string>();
        let back: { readonly to: Checkpoint; readonly written: ReadonlyMap<string, string> } | undefined;
        for (const one of steps) {
          if (one.do === 'delete') buffer.delete(utf8(one.key));
          if (one.do === 'put') buffer.set(utf8(one.key), utf8('own'));
          if (one.do === 'delete' || one.do === 'put') written.set(one.key, one.do === 'put' ? 'own' : '');
          if (one.do === 'checkpoint') back = { to: buffer.checkpoint(), written: new Map(written) };
          if (one.do === 'revert' && back !== undefined) {
            buffer.revertToCheckpoint(back.to);
            written.clear();
            for (const [name, value] of back.written) written.set(name, value);
          }
          if (one.do !== 'scan' || (one.end !== '' && one.end < one.start)) continue;
          const all = names
            .map((name) => [name, written.get(name) ?? (stored.includes(name) ? 'stored' : '')] as const)
            .filter(([name, value]) => value !== '' && name >= one.start && (one.end === '' || name < one.end))
            .map(([name, value]) => `${name}=${value}`);
          const wanted = one.reverse ? all.toReversed() : all;
          expect(await scan(one.start, one.end, one.limit, one.reverse)).toEqual(wanted.slice(0, one.limit));
        }
        await on.background.close();
      }),
      { seed: 20_261_217, numRuns: 300 },
    );
  });
});
