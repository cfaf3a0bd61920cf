// @module-tag slow
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';

const folder = join(import.meta.dirname, '../../examples');

/** What each example prints. */
const printed: Record<string, readonly string[]> = {
  'collect-garbage': ['versions of the price: 3', 'versions after that: 1'],
  'compare-and-swap': ['counter is 20'],
  faults: ['after a split: left, right', 'after every leader moved: left, right', 'with a store down: left, right'],
  'raw-quickstart': [
    'user/1 is Ada',
    'user/9 is absent',
    'user/1 = Ada',
    'user/2 = Grace',
    'user/3 = Barbara',
    'left: 0',
  ],
  'replicated-counter': [
    'three nodes have added',
    'with two nodes left: 1111',
    'the third node has recovered from its log: 11111',
  ],
  transactions: ['10 accounts hold 1000'],
  errors: ['200', '409: it already exists', '400: key must be at least 1 byte long', '503: try again later'],
  'follow-range': [
    'copying: start',
    'stock: apples 5, pears 2',
    'stock: apples 4, plums 9',
    'copying: historyLost',
    'stock: plums 9',
  ],
  'from-ioredis': ['GET hello, TTL 60', 'MGET hello,', 'SET NX true, false', 'HGETALL ada 36', 'HGETALL grace 85'],
  'expiring-keys': [
    'expired: 12A undefined, 12B renewed, stored 3, indexed 4',
    'swept: 12A undefined, 12B renewed, stored 1, indexed 1',
  ],
  'import-file': ['imported 20000 lines', 'page 1: city 0, city 1, city 2', 'page 2: city 3, city 4, city 5'],
  'job-queue': [
    'taken: mail, report',
    'finished by its worker: true',
    'finished by the slow worker: false, by the new worker: true',
  ],
  'keyv-adapter': ['cached: Ada', 'expires in TiKV: true', 'after clear: false'],
  'level-adapter': ["the iterator's snapshot: apples,5 pears,2", 'now: pears,2'],
  service: ['/livez 200 alive', '/readyz 200 ok', '/readyz 503 down'],
  sessions: ['session of Ada, 3600 s left', '5 of 8 calls allowed'],
  testing: ['94 and 106, although two responses were lost'],
};

describe('examples', () => {
  test('each one is run here', { tags: 'quick' }, () => {
    const names = readdirSync(folder).flatMap((file) =>
      file.endsWith('.ts') && file !== 'run.ts' ? [file.slice(0, -3)] : [],
    );
    expect(names.sort()).toEqual(Object.keys(printed).sort());
  });

  for (const [name, lines] of Object.entries(printed)) {
    test(`${name}`, { tags: name === 'raw-quickstart' ? ['quick'] : [] }, async () => {
      const example = (await import(join(folder, `${name}.ts`))) as {
        main(print: (line: string) => void): Promise<void>;
      };
      const seen: string[] = [];
      // A second may pass between a write and the read of its TTL.
      await example.main((line) => seen.push(line.replace(/TTL 59$/, 'TTL 60').replace(/ 3599 s/, ' 3600 s')));
      expect(seen).toEqual(lines);
    });
  }
});
