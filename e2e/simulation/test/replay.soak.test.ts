import { runSeed } from '@tikv-client/simulator';
import { describe, expect, test } from 'vitest';
import { readArguments } from '../arguments.js';
import { rawScenario } from '../tikv-raw/raw-scenario.js';
import { txnScenario } from '../tikv-txn/txn-scenario.js';
import { blockTimeoutMs } from './run-block.js';

describe(
  'replay of a seed',
  () => {
    test('the same seed runs the same way, event by event', async () => {
      const hashes: string[] = [];
      for (const seed of [3, 17, 42]) {
        const first = await runSeed(seed, rawScenario());
        const second = await runSeed(seed, rawScenario());
        expect(second.hash).toBe(first.hash);
        expect(second.elapsedMs).toBe(first.elapsedMs);
        hashes.push(first.hash);
      }
      expect(new Set(hashes).size).toBe(3);
    });

    test('a seed of the transaction scenario also runs the same way', async () => {
      const first = await runSeed(5, txnScenario());
      const second = await runSeed(5, txnScenario());
      expect(second.hash).toBe(first.hash);
      expect(second.elapsedMs).toBe(first.elapsedMs);
    });

    test('a transaction trace shows the calls, the faults and the result', async () => {
      const lines: string[] = [];
      await runSeed(5, txnScenario(), { onLine: (line) => lines.push(line) });
      const trace = lines.join('\n');
      expect(trace).toMatch(/c\d+s\d+ begin (?:optimistic|pessimistic): ok, [\d.]+ of \d+ ms/);
      expect(trace).toMatch(/c\d+s\d+ commit \d+: ok/);
      expect(trace).toMatch(/short\d+ async commit short\d+\.\d+: ok/);
      expect(trace).toMatch(/fault \d+ "crash-client for \d+ ms: client-\d dies"/);
      expect(trace).toMatch(/judged {"committed":\d+/);
    });

    test('valid arguments are parsed, and invalid ones such as a bug of another scenario are rejected', () => {
      expect(() => readArguments(['--bug', 'none-such'])).toThrow('the scenario raw has no bug named none-such');
      const other = ['--scenario', 'txn', '--bug', 'stale-region-reads'];
      expect(() => readArguments(other)).toThrow('the scenario txn has no bug named stale-region-reads');
      expect(() => readArguments(['--scenario', 'both'])).toThrow('there is no scenario both');
      expect(() => readArguments(['--tikv-version', '5.4'])).toThrow('must be one of 6.5, 7.1');
      expect(() => readArguments(['--scenario', 'etcd', '--tikv-version', '7.5'])).toThrow('does not apply');
      expect(readArguments(['--tikv-version', '7.5']).tikvVersion).toBe('7.5');
      expect(() => readArguments(['--from', '-1'])).toThrow(/--from/);
      expect(() => readArguments(['--nonsense'])).toThrow(/--nonsense/);
      expect(readArguments(['--scenario', 'txn', '--seed', '7'])).toMatchObject({ seeds: [7], traced: true });
      expect(readArguments(['--from', '5', '--count', '2']).seeds).toEqual([5, 6]);
      expect(readArguments(['--seed', '7', '--only', '3,5']).only).toEqual([3, 5]);
      expect(readArguments(['--seed', '7', '--only', '']).only).toEqual([]);
      expect(() => readArguments(['--only', '3'])).toThrow('it needs --seed');
    });
  },
  blockTimeoutMs,
);
