import type { Meter } from '../../measure/meters.js';
import { root } from '../../measure/processes.js';
import type { Build, Settings } from '../../measure/settings.js';
import { printRows, say } from '../../measure/tables.js';
import { reportOf } from './report.js';
import type { Cost } from './report.js';
import { RoundSetup } from './round-setup.js';
import type { Side } from './round-setup.js';
import { rows } from './rows.js';
import type { Row } from './rows.js';

const warmSlices = 24;
/** A server starts to tune its collector after 5 s. */
const serverWarmSeconds = 5;
const current: Build = { label: 'this checkout', tree: root };

/** Measures CPU, allocated bytes and promises per call. Builds run at once on one core, so the host slows them alike. */
export const perCall = {
  operations: Object.keys(rows),
  run: (settings: Settings): Promise<void> => compare([current], settings),
  runPaired: (settings: Settings, other: Build): Promise<void> =>
    compare([other, { ...other, label: 'control' }, current], settings),
};

async function compare(builds: readonly Build[], { operations, inFlights, rounds, seconds }: Settings): Promise<void> {
  const labels = builds.map(({ label }) => label);
  const trees = builds.map(({ tree }) => tree);
  for (const [name, row] of Object.entries(rows)) {
    if (operations?.has(name) === false) continue;
    for (const inFlight of inFlights) {
      const costs: Cost[][] = [];
      try {
        while (costs.length < rounds) costs.push(await measureRound(row, trees, inFlight, seconds));
        const table = reportOf(`${name}, waves of ${inFlight}`, labels, costs);
        printRows(table.head, table.rows);
      } catch (error) {
        // An old commit may lack one operation, and still run the next.
        say(`${name} could not be measured: ${String(error)}`);
        process.exitCode = 1;
      }
    }
  }
}

/** Each round has new processes, because V8 optimizes each process differently. */
async function measureRound(row: Row, trees: readonly string[], inFlight: number, seconds: number): Promise<Cost[]> {
  await using setup = new RoundSetup();
  const sides = await setup.start(row, trees, inFlight);
  const waves = Math.ceil(row.sliceCalls / inFlight);
  const measure = async (meter: Meter, minSlices: number, minSeconds: number): Promise<number[]> => {
    await Promise.all(sides.flatMap(({ measured }) => measured.map((one) => one.request({ kind: 'start', meter }))));
    const calls = inFlight * waves * (await runSlices(sides, waves, minSlices, minSeconds));
    return Promise.all(sides.map(async (side) => (await readMeter(side)) / calls));
  };
  await runSlices(sides, waves, warmSlices, row.client === 'grpc' ? serverWarmSeconds : 0);
  const cpu = await measure('cpu', 1, seconds * sides.length);
  const bytes = await measure('bytes', 4, 0);
  const promises = await measure('promises', 1, 0);
  return sides.map((_, side) => ({ cpu: cpu[side]!, bytes: bytes[side]!, promises: promises[side]! }));
}

/** Runs the same number of slices on every side, and returns that number. The sides take turns to start first. */
async function runSlices(
  sides: readonly Side[],
  waves: number,
  minSlices: number,
  minSeconds: number,
): Promise<number> {
  const end = performance.now() + 1000 * minSeconds;
  const loads = sides.map(({ load }) => load);
  let slices = 0;
  for (; slices < minSlices || performance.now() < end; slices += 1) {
    await Promise.all(loads.map((load) => load.request({ kind: 'run', waves })));
    loads.push(loads.shift()!);
  }
  return slices;
}

async function readMeter({ measured }: Side): Promise<number> {
  const counts = await Promise.all(measured.map((one) => one.request({ kind: 'read' })));
  return counts.reduce((sum, count) => sum + count);
}
