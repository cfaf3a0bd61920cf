import type { Measurement } from './window.js';

/** An implementation under measurement: its name, and a function that measures it once. */
export interface Contender {
  readonly name: string;
  measure(): Promise<Measurement>;
}

/** The medians over the rounds. The minimum and maximum CPU time show the spread. */
export interface Result {
  readonly name: string;
  readonly operationsPerSecond: number;
  readonly clientMicros: number;
  readonly clientMicrosRange: readonly [least: number, most: number];
  readonly serverMicros: number;
  readonly serverMicrosRange: readonly [least: number, most: number];
  readonly sequencerMicros: number | undefined;
  readonly tikvMicros: number | undefined;
  readonly p50: number;
  readonly p99: number;
  readonly packed: number | undefined;
  readonly serverBytes: number | undefined;
}

/** Measures every contender once per round, in rotation, and takes the median of each figure. */
export async function inRotation(contenders: readonly Contender[], rounds: number): Promise<Result[]> {
  const samples = contenders.map((): Measurement[] => []);
  for (let round = 0; round < rounds; round += 1) {
    for (const [index, contender] of contenders.entries()) samples[index]?.push(await contender.measure());
  }
  return contenders.map(({ name }, index) => medians(name, samples[index] ?? []));
}

/** The median, or NaN for an empty list. */
export function medianOf(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? Number.NaN) + (sorted[Math.ceil(middle)] ?? Number.NaN)) / 2;
}

function medians(name: string, samples: readonly Measurement[]): Result {
  const median = (figure: (sample: Measurement) => number): number => medianOf(samples.map(figure));
  const medianIfAny = (figure: (sample: Measurement) => number | undefined): number | undefined => {
    const value = median((sample) => figure(sample) ?? Number.NaN);
    return Number.isNaN(value) ? undefined : value;
  };
  const range = (figure: (sample: Measurement) => number): [number, number] => {
    const figures = samples.map(figure);
    return [Math.min(...figures), Math.max(...figures)];
  };
  const clientMicros = ({ operations, cpuMicros }: Measurement): number => cpuMicros / operations;
  const serverMicros = ({ operations, serverCpuMicros }: Measurement): number => serverCpuMicros / operations;
  return {
    name,
    operationsPerSecond: median(({ operations, seconds }) => operations / seconds),
    clientMicros: median(clientMicros),
    clientMicrosRange: range(clientMicros),
    serverMicros: median(serverMicros),
    serverMicrosRange: range(serverMicros),
    sequencerMicros: medianIfAny(({ operations, sequencerCpuMicros = Number.NaN }) => sequencerCpuMicros / operations),
    tikvMicros: medianIfAny(({ operations, tikvCpuMicros = Number.NaN }) => tikvCpuMicros / operations),
    p50: median(({ p50 }) => p50),
    p99: median(({ p99 }) => p99),
    packed: medianIfAny(({ packed }) => packed),
    serverBytes: medianIfAny(({ serverBytes }) => serverBytes),
  };
}
