import { parseArgs } from 'node:util';
import { resolveCommit } from './against/build-commit.js';
import type { AlternatedRun } from './against/alternate.js';
import { benches } from './benches/registry.js';
import type { BenchCode } from './benches/registry.js';
import { moderateRate } from './measure/kubernetes-plan.js';
import { serverNames } from './measure/settings.js';
import type { Settings } from './measure/settings.js';

/** One benchmark to run. */
interface Run extends AlternatedRun {
  readonly code: BenchCode;
  readonly settings: Settings;
}

/** The parsed arguments. */
export interface CommandLine {
  /** In the order in which they run. */
  readonly runs: readonly Run[];
  /** The hash of the commit to compare with. */
  readonly against: string | undefined;
}

const flags = {
  seconds: { type: 'string' },
  rounds: { type: 'string' },
  'in-flight': { type: 'string' },
  connections: { type: 'string' },
  operations: { type: 'string' },
  'value-bytes': { type: 'string' },
  size: { type: 'string' },
  rate: { type: 'string' },
  servers: { type: 'string' },
  against: { type: 'string' },
  help: { type: 'boolean', short: 'h', default: false },
} as const;

export async function usage(): Promise<string> {
  const lines: string[] = [];
  for (const [name, { about, load }] of Object.entries(benches)) {
    const { operations } = await load();
    lines.push(`  ${name.padEnd(16)}${about}`);
    if (operations !== undefined) lines.push(`${' '.repeat(18)}operations: ${operations.join(', ')}`);
  }
  return `npm run bench [name...] [-- --seconds 3 --rounds 3 --in-flight 1,64,256 --operations get,scan]

Measures these packages and comparable programs side by side. Without a name, runs all that do not need one.

${lines.join('\n')}

  --seconds N       Seconds to measure each contender in each round (default: 3; 60 for kubernetes)
  --rounds N        Number of rounds; the tables show medians (default: 3; 1 for kubernetes)
  --in-flight N,…   Concurrent calls, 1 to 256 (default: 64 for per-call, client-go, regions and etcd;
                    1,256 for etcd-tikv; otherwise 1,64,256)
  --connections N,… Connections of etcd's benchmark tool, at most one per call in flight (default: 8)
  --value-bytes N   Value size in the client-go and transactions benchmarks (default: 100)
  --operations X,…  Run only these operations, in benchmarks that list operations
  --size N,…        Sizes of the kubernetes benchmark, in percent of 100,000 objects and 1,000 watchers (default: 10,100)
  --rate N          Updates per second in the steady operations of the kubernetes benchmark (default: ${moderateRate})
  --servers X,…     Servers of the kubernetes benchmark, and of etcd's footprint and growth operations:
                    ${serverNames.join(', ')} (default: all)
  --against COMMIT  Build that commit outside the checkout, and compare with it. Without a name, runs per-call, which
                    measures both builds and a control at once. Other benchmarks alternate their rounds.

The full etcd benchmark takes about an hour:
  npm run bench etcd -- --in-flight 1,64,256 --connections 1,8
`;
}

/** Returns undefined for `--help`. Throws a one-line `Error` for invalid arguments. */
export async function parseCommandLine(args: readonly string[]): Promise<CommandLine | undefined> {
  const { values, positionals } = parseArgs({ args: [...args], allowPositionals: true, options: flags });
  const { help, against, rounds: givenRounds, operations: givenOperations, ...passed } = values;
  if (help) return undefined;
  rejectUnknown('bench', positionals, Object.keys(benches));
  const servers = values.servers?.split(',');
  rejectUnknown('server', servers ?? [], serverNames);
  const operations = givenOperations?.split(',');
  const names = positionals.length === 0 && against !== undefined ? ['per-call'] : positionals;
  const runs: Run[] = [];
  const known: string[] = [];
  for (const [name, { load, defaults, isOptIn }] of Object.entries(benches)) {
    if (names.length === 0 ? isOptIn : !names.includes(name)) continue;
    const code = await load();
    known.push(...(code.operations ?? []));
    const chosen = operations?.filter((operation) => code.operations?.includes(operation));
    if (chosen?.length === 0) continue;
    const rounds = wholeNumber('--rounds', givenRounds ?? String(defaults?.rounds ?? 3));
    const settings: Settings = {
      rounds,
      seconds: wholeNumber('--seconds', values.seconds ?? String(defaults?.seconds ?? 3)),
      inFlights: wholeNumbers('--in-flight', values['in-flight'], 256) ?? defaults?.inFlights ?? [1, 64, 256],
      connections: wholeNumbers('--connections', values.connections, 256),
      valueBytes: values['value-bytes'] === undefined ? undefined : wholeNumber('--value-bytes', values['value-bytes']),
      operations: chosen && new Set(chosen),
      sizes: wholeNumbers('--size', values.size, 500),
      rate: values.rate === undefined ? undefined : wholeNumber('--rate', values.rate),
      servers: servers && serverNames.filter((server) => servers.includes(server)),
    };
    const roundFlags = Object.entries({ ...passed, rounds: '1', ...(chosen && { operations: chosen.join() }) });
    const roundArgs = [name, ...roundFlags.map(([flag, value]) => `--${flag}=${value}`)];
    runs.push({ name, code, settings, rounds, roundArgs });
  }
  rejectUnknown('operation', operations ?? [], known);
  return { runs, against: against === undefined ? undefined : resolveCommit(against) };
}

function rejectUnknown(what: string, given: readonly string[], known: readonly string[]): void {
  const unknown = given.filter((name) => !known.includes(name));
  if (unknown.length > 0) throw new Error(`unknown ${what} ${unknown.join(', ')}; known: ${known.join(', ')}`);
}

function wholeNumbers(flag: string, text: string | undefined, max: number): number[] | undefined {
  return text?.split(',').map((one) => wholeNumber(flag, one, max));
}

function wholeNumber(flag: string, text: string, max = 10_000): number {
  const value = Number(text);
  if (!Number.isInteger(value) || value < 1 || value > max) {
    throw new Error(`${flag}: ${JSON.stringify(text)} is not an integer from 1 to ${max}`);
  }
  return value;
}
