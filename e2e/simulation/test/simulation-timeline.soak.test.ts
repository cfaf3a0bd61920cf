import { runSeed } from '@tikv-client/simulator';
import type { SeedResult } from '@tikv-client/simulator';
import type { TimelineSection } from '@tikv-client/test-harness';
import { expect, test } from 'vitest';
import { etcdScenario } from '../etcd/etcd-scenario.js';
import { simulationTimeline } from '../simulation-timeline.js';
import { testedSeeds } from './run-block.js';

/** The first seed whose verdict names a call by its process and time, as a timeline. */
async function brokenTimeline(): Promise<[section: TimelineSection, process: string, began: number, ended: number]> {
  const scenario = etcdScenario({ bug: 'reads-without-asking' });
  for (let seed = 0; seed < testedSeeds; seed++) {
    const lines: string[] = [];
    const result = await runSeed(seed, scenario, { onLine: (line) => lines.push(line) });
    const [, process, began, ended] = /\(process (\S+), ([\d.]+)–([\d.]+) ms\)/.exec(String(result.error)) ?? [];
    const [section] = simulationTimeline('etcd', result, lines).sections;
    if (section !== undefined && process !== undefined) return [section, process, Number(began), Number(ended)];
  }
  throw new Error(`no call is named in ${testedSeeds} seeds`);
}

test('members, sessions and faults have lanes, and the timeline opens at the violating call', async () => {
  const [{ lanes, events, opensAt, outcome }, process, began, ended] = await brokenTimeline();
  expect(outcome).toBe('failed');
  expect(lanes).toEqual(expect.arrayContaining(['faults', 'judge', 'm1', 'm2', 'm3', process]));
  expect(events.filter(({ text }) => text.startsWith('leads in term'))).not.toEqual([]);
  const { kind, lane = -1, atMs = 0, untilMs = 0 } = events[opensAt ?? -1] ?? {};
  expect([kind, lanes[lane]]).toEqual(['call', process]);
  // The trace has whole milliseconds.
  expect(Math.abs(atMs - began)).toBeLessThanOrEqual(1);
  expect(Math.abs(untilMs - ended)).toBeLessThanOrEqual(1);
});

test.each([
  ['get → "1" (process s1, 20.2–22.0 ms)\nput "2" (process s0, 1.0–2.0 ms)', 'get a at n2'],
  ['put "2" (process s1, 30.0–no reply)', 'put a 2 at n1'],
  ['get b has revision 7, but 8 was returned before it began', 'get b at n1'],
])('the error %j points to %j', (said, text) => {
  const lines = [
    '2.000 s0 put a 1 at n1: revision 8, 1 ms',
    '12.000 s1 get a at n1: revision 8 1, 2 ms',
    '22.000 s1 get a at n2: revision 8 1, 2 ms',
    '32.000 s1 put a 2 at n1: unknown, 2 ms',
    '42.000 s0 get b at n1: revision 7 nothing, 2 ms',
    '52.000 s0 get a at n1: revision 8 1, 2 ms',
  ];
  const result = { seed: 1, ok: false, elapsedMs: 60, error: new Error(said) } as SeedResult;
  const [section] = simulationTimeline('etcd', result, lines).sections;
  expect(section?.events[section.opensAt ?? -1]?.text).toBe(text);
});

test('each kind of trace line is put in the right lane', () => {
  const lines = [
    '1.000 m1 starts',
    '5.000 fault 0 "packet-loss for 20 ms: some"',
    '9.500 c0s1 {"kind":"get","key":"a"}: NOT_LEADER, 4.5 of 300 ms',
    '10.000 duplicate RawPut at store-2:20160',
    '11.000 client-0 RawPut #2 to store 2 region 8: notLeader',
    '12.000 m1 crashes',
    '13.000 failed: Error: it\nis so',
  ];
  const result = { seed: 1, ok: true, elapsedMs: 20 } as SeedResult;
  const [section] = simulationTimeline('raw', result, lines).sections;
  expect(section?.events.map(({ lane, atMs, untilMs, kind }) => [section.lanes[lane], atMs, untilMs, kind])).toEqual([
    ['m1', 1, 12, 'state'],
    ['faults', 5, 25, 'fault'],
    ['c0s1', 5, 9.5, 'error'],
    ['store-2', 10, undefined, 'note'],
    ['client-0', 11, undefined, 'note'],
    ['m1', 12, undefined, 'fault'],
    ['judge', 13, undefined, 'verdict'],
  ]);
});
