import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { createTikvClient } from 'tikv-client';
import { TikvLevel } from '../../../../../examples/level-adapter.js';
import { summary, verdictOf } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { installNpm, peersFolder } from '../../runner/toolchains.js';
import { Cluster } from '../cluster.js';

type Test = (title: string, body: unknown) => void;
type Factory = (options?: object) => TikvLevel;
type Suite = (options: { readonly test: Test; readonly factory: Factory }) => void;

interface TapeHarness {
  (title: string, options: { readonly timeout: number }, body: unknown): void;
  createStream(options: { readonly objectMode: true }): EventEmitter;
}

interface TapeEvent {
  readonly type: 'test' | 'assert' | 'end';
  readonly name?: string;
  readonly ok?: boolean;
  /** Set on a subtest. */
  readonly parent?: number;
}

/** The optional features that the adapter lacks. The suite does not register their tests. */
const missingFeatures = {
  getSync: true,
  createIfMissing: true,
  errorIfExists: true,
  signals: { iterators: true },
};

/** Runs the test suite in the package `abstract-level` on `examples/level-adapter.ts`. */
export async function runLevel(): Promise<PeerResult> {
  const tape = installNpm('tikv/suites')('tape') as { createHarness(): TapeHarness };
  const fromExamples = createRequire(join(peersFolder, '../../examples/package.json'));
  const suite = fromExamples('abstract-level/test') as Suite;
  const { version } = fromExamples('abstract-level/package.json') as { readonly version: string };
  const cluster = await Cluster.start(['--stores', '1']);
  try {
    await using client = await createTikvClient({ pd: cluster.pd, txn: { allowEmptyValues: true } });
    const factory: Factory = (options) => new TikvLevel(client, randomUUID(), options);
    const harness = tape.createHarness();
    const events = harness.createStream({ objectMode: true });
    suite({ test: (title, body) => harness(title, { timeout: 60_000 }, body), factory });
    const verdicts = await verdictsOf(events);
    return summary({ name: 'abstract-level', about: '' }, version, [...verdicts, ...skips(suite, factory)]);
  } finally {
    await cluster.stop();
  }
}

/** One verdict for each top-level test. */
async function verdictsOf(events: EventEmitter): Promise<Verdict[]> {
  const tests: { readonly title: string; readonly failures: string[] }[] = [];
  events.on('data', (event: TapeEvent) => {
    if (event.type === 'test' && event.parent === undefined) tests.push({ title: event.name ?? '', failures: [] });
    if (event.type === 'assert' && event.ok !== true) tests.at(-1)!.failures.push(JSON.stringify(event));
  });
  await once(events, 'end');
  return tests.map(({ title, failures }) => verdictOf(title, failures[0]));
}

/** Counts the additional tests that the suite registers for a database that claims a missing feature. */
function skips(suite: Suite, factory: Factory): Verdict[] {
  const countWith = (features: object): number => {
    let count = 0;
    const claiming: Factory = (options) => {
      const db = factory(options);
      Object.assign(db.supports, features);
      return db;
    };
    suite({ test: () => (count += 1), factory: claiming });
    return count;
  };
  const supported = countWith({});
  return Object.entries(missingFeatures).flatMap(([id, claim]) => {
    const verdict: Verdict = { id, outcome: 'skipped', reason: `the adapter lacks the optional feature ${id}` };
    return Array.from({ length: countWith({ [id]: claim }) - supported }, () => verdict);
  });
}
