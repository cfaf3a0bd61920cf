import { describeSeed, runSeed } from '@tikv-client/simulator';
import { expect, test } from 'vitest';
import { LedgerViolation } from './check-ledgers.js';
import { ledgerScenario } from './ledger-scenario.js';

/** How many seeds may be needed to find a seeded bug. */
const seeds = 6;
/** How many seeds run without a bug. */
const correctSeeds = process.env['TEST_SOAK'] === '1' ? seeds : 2;

test.each(['memory', 'disk'] as const)(
  'members of a ledger (%s) agree and lose nothing under random faults',
  { timeout: 600_000 },
  async (place) => {
    let [operations, faults] = [0, 0];
    for (let seed = 0; seed < correctSeeds; seed += 1) {
      const result = await runSeed(seed, ledgerScenario(place));
      if (!result.ok) expect.fail(describeSeed(result));
      expect(result.operations).toBeGreaterThanOrEqual(300);
      expect(result.faults).toBeGreaterThanOrEqual(5);
      operations += result.operations;
      faults += result.faults;
    }
    console.log(`ledger (${place}): ${operations} operations, ${faults} faults in ${correctSeeds} seeds`);
  },
);

test('members agree and lose nothing when faults hit bursts of writes', { timeout: 600_000 }, async () => {
  for (let seed = 0; seed < correctSeeds / 2; seed += 1) {
    const result = await runSeed(seed, ledgerScenario('memory', undefined, 'bursts'));
    if (!result.ok) expect.fail(describeSeed(result));
    expect(result.faults).toBeGreaterThanOrEqual(5);
  }
});

test('a member that reads without ReadIndex is detected', { timeout: 600_000 }, async () => {
  const { error } = await runSeed(0, ledgerScenario('memory', 'read-without-asking'));
  expect(error).toBeInstanceOf(LedgerViolation);
});

test('truncating the log beyond what the state machine has synced is detected', { timeout: 600_000 }, async () => {
  for (let seed = 0; seed < seeds; seed += 1) {
    if (!(await runSeed(seed, ledgerScenario('disk', 'state-not-synced'))).ok) return;
  }
  expect.fail('no seed finds it');
});

test(
  'a leader that appends a proposal of an earlier term, which is then repeated, is detected',
  { timeout: 600_000 },
  async () => {
    for (let seed = 0; seed < seeds; seed += 1) {
      const { error } = await runSeed(seed, ledgerScenario('memory', 'repeated-though-appended'));
      if (error === undefined) continue;
      expect(error).toMatchObject({ name: 'LedgerViolation', message: 'a line is there twice' });
      return;
    }
    expect.fail('no seed finds it');
  },
);

test('a log that does not wait for the disk is detected', { timeout: 600_000 }, async () => {
  // About one seed in four detects it.
  for (let seed = 0; seed < 5 * seeds; seed += 1)
    if (!(await runSeed(seed, ledgerScenario('memory', 'sync-forgotten'))).ok) return;
  expect.fail('no seed finds it');
});
