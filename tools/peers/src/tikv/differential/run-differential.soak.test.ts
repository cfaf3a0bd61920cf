import { describe, expect, it } from 'vitest';
import { startImitatedStore } from './imitated-store.js';
import { compareWithImitation } from './run-differential.js';

type Release = Parameters<typeof startImitatedStore>[0];

async function compare(reference: Release, imitated: Release, cases: string, seeds: readonly number[] = []) {
  const start = (api: Parameters<typeof startImitatedStore>[1]) => startImitatedStore(reference, api);
  const { verdicts, notes } = await compareWithImitation(start, { seeds, cases }, imitated);
  const reports = verdicts.flatMap((verdict) => (verdict.outcome === 'failed' ? [verdict.detail] : []));
  return { ids: verdicts.map(({ id }) => id), reports, notes };
}

describe('the comparison of a store with its imitation', () => {
  it('finds no difference between equal releases', async () => {
    const { ids, reports } = await compare('8.5', '8.5', '', [3]);
    expect(reports).toEqual([]);
    expect(ids).toEqual(expect.arrayContaining(['v1/empty/flush', 'v1/raw/3', 'v2/txn/3']));
  });

  it('finds that only 8.1 lists in-memory locks, and shrinks the history to two requests', async () => {
    const { reports } = await compare('7.5', '8.1', 'v1/txn/', [12]);
    expect(reports.map((report) => report.split('\n'))).toEqual([
      [
        'the responses differ',
        expect.stringMatching(/^> KvPessimisticLock .*key: "%a/),
        expect.any(String),
        expect.stringMatching(/^> KvScanLock /),
        '  embedded 7.5: {}',
        expect.stringMatching(/^ {2}embedded 8\.1: \{locks: .*lockVersion: @\d\.\d/),
        expect.stringContaining('PEERS_CASES=v1/txn/12 PEERS_SEEDS=12 npm run peers real-tikv-differential'),
      ],
    ]);
  });

  it.each([
    ['7.5', '8.1'],
    ['8.1', '7.5'],
  ] as const)('reports a panic of only one store: %s against %s', async (reference, imitated) => {
    const { reports } = await compare(reference, imitated, 'v1/empty/unlock');
    expect(reports).toEqual([expect.stringContaining('embedded 7.5: panic: ')]);
  });

  it('sends each kind of panic to the reference only once', async () => {
    const { reports, notes } = await compare('7.5', '7.5', '');
    expect(reports).toEqual([]);
    // Eight of the ten empty lists panic. The second API version gets only the other two.
    expect(notes?.[0]).toBe('compared 12 requests');
    expect(notes?.filter((note) => note.startsWith('both stores panic'))).toHaveLength(8);
  });
});
