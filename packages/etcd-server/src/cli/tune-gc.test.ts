import { spawnSync } from 'node:child_process';
import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test, vi } from 'vitest';
import { tuneGc } from './tune-gc.js';
import type { GcHost } from './tune-gc.js';

const mib = 1024 * 1024;

function tuned(given: Partial<GcHost> = {}) {
  const [clock, info, flags] = [new SimulatedClock(), vi.fn<() => void>(), [] as string[]];
  let heapMib = 0;
  tuneGc(
    clock,
    { info },
    {
      nodeVersion: '24.1.0',
      nodeOptions: ['--enable-source-maps', '--max-old-space-size=1024'],
      limits: { heapLimitBytes: 1024 * mib, memoryLimitBytes: 2048 * mib },
      usedHeapBytes: () => heapMib * mib,
      utilization: () => 0.2,
      setFlag: (flag) => void flags.push(flag),
      ...given,
    },
  );
  expect(flags).toEqual([]);
  const flagsAt = async (usedMib: number): Promise<string[]> => {
    heapMib = usedMib;
    await clock.runUntil(clock.sleep(5_001));
    return flags.splice(0);
  };
  return { flagsAt, info };
}

test('a small heap gets 64 MiB of headroom, and a large one is left to V8', async () => {
  const { flagsAt } = tuned();
  expect(await flagsAt(10)).toEqual(['--heap-growing-percent=300']);
  expect(await flagsAt(128)).toEqual(['--heap-growing-percent=50']);
  expect(await flagsAt(256)).toEqual(['--heap-growing-percent=0']);
  expect(await flagsAt(32)).toEqual(['--heap-growing-percent=200']);
});

test("a server has V8's defaults for as long as it is busy", async () => {
  let utilization = 0.9;
  const { flagsAt } = tuned({ utilization: () => utilization });
  expect(await flagsAt(32)).toEqual([]);
  utilization = 0.3;
  expect(await flagsAt(32)).toEqual(['--heap-growing-percent=200']);
  utilization = 0.6;
  expect(await flagsAt(32)).toEqual(['--heap-growing-percent=0']);
});

test.each([
  [256, 4096],
  [4096, 256],
])('the headroom is a sixteenth of the lower limit (heap %i MiB, process %i MiB)', async (heap, memory) => {
  const { flagsAt } = tuned({ limits: { heapLimitBytes: heap * mib, memoryLimitBytes: memory * mib } });
  expect(await flagsAt(32)).toContain('--heap-growing-percent=50');
});

test.each([
  '--max-semi-space-size=64',
  '"--max_semi_space_size=64"',
  '--heap-growing-percent=20',
  '--no-minor-gc-task',
  '--no-parallel-scavenge',
])("the operator's %s turns the tuning off", async (option) => {
  const { flagsAt, info } = tuned({ nodeOptions: [option] });
  expect(await flagsAt(32)).toEqual([]);
  expect(info).toHaveBeenCalledWith('not tuning the garbage collector', { reason: `Node was started with ${option}` });
});

test.each(['21.7.0', '28.0.0'])('Node %s, which was not measured, keeps its defaults', async (nodeVersion) => {
  expect(await tuned({ nodeVersion }).flagsAt(32)).toEqual([]);
});

test('this Node knows the flags that it would get', async () => {
  const flags = await tuned({ nodeVersion: process.versions.node }).flagsAt(32);
  const { status, stderr } = spawnSync(process.execPath, [...flags, '--eval', '0'], { encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});
