import { parseArgs } from 'node:util';
import { benches } from './benches/registry.js';
import type { Settings } from './measure/settings.js';

/** What a run was asked for; `inFlights` undefined: as each benchmark likes it. */
export interface CommandLine extends Omit<Settings, 'inFlights'> {
  /** In the order in which they run. */
  readonly names: readonly string[];
  readonly inFlights: readonly number[] | undefined;
}

const flags = {
  seconds: { type: 'string', default: '3' },
  rounds: { type: 'string', default: '3' },
  'in-flight': { type: 'string' },
  connections: { type: 'string' },
  operations: { type: 'string' },
  'value-bytes': { type: 'string' },
  help: { type: 'boolean', short: 'h', default: false },
} as const;

export const usage = `npm run bench [name...] [-- --seconds 3 --rounds 3 --in-flight 1,64,256 --operations get,scan]

Measures these packages and comparable programs side by side. Without a name, runs every benchmark.

${Object.entries(benches)
  .map(([name, { about, operations }]) => {
    const choice = operations === undefined ? '' : `\n${' '.repeat(16)}operations: ${operations.join(', ')}`;
    return `  ${name.padEnd(14)}${about}${choice}`;
  })
  .join('\n')}

  --seconds N       Seconds to measure each contender in each round (default: 3)
  --rounds N        Number of rounds; the tables show medians (default: 3)
  --in-flight N,…   Concurrent calls, 1 to 256 (default: 64 for client-go, regions and etcd; 1,256 for etcd-tikv;
                    otherwise 1,64,256)
  --connections N,… Connections of etcd's benchmark tool, at most one per call in flight (default: 8)
  --value-bytes N   Value size in the client-go and transactions benchmarks (default: 100)
  --operations X,…  Run only these operations, in benchmarks that list operations

The full etcd benchmark takes about an hour:
  npm run bench etcd -- --in-flight 1,64,256 --connections 1,8
`;

/** Undefined: the usage is asked for. Throws an `Error` of one line for what makes no sense. */
export function parseCommandLine(args: readonly string[]): CommandLine | undefined {
  const { values, positionals } = parseArgs({ args: [...args], allowPositionals: true, options: flags });
  if (values.help) return undefined;
  refuseUnknown('bench', positionals, Object.keys(benches));
  const names = Object.keys(benches).filter((name) => positionals.length === 0 || positionals.includes(name));
  const operations = values.operations?.split(',');
  const choice = names.flatMap((name) => benches[name]?.operations ?? []);
  if (operations !== undefined) refuseUnknown('operation', operations, choice);
  return {
    names: operations === undefined ? names : names.filter((name) => benches[name]?.operations !== undefined),
    seconds: wholeNumber('--seconds', values.seconds),
    rounds: wholeNumber('--rounds', values.rounds),
    inFlights: wholeNumbers('--in-flight', values['in-flight'], 256),
    connections: wholeNumbers('--connections', values.connections, 256),
    valueBytes: values['value-bytes'] === undefined ? undefined : wholeNumber('--value-bytes', values['value-bytes']),
    operations: operations === undefined ? undefined : new Set(operations),
  };
}

function refuseUnknown(what: string, given: readonly string[], known: readonly string[]): void {
  const unknown = given.filter((name) => !known.includes(name));
  if (unknown.length > 0) throw new Error(`unknown ${what} ${unknown.join(', ')}; known: ${known.join(', ')}`);
}

function wholeNumbers(flag: string, text: string | undefined, most: number): number[] | undefined {
  return text?.split(',').map((one) => wholeNumber(flag, one, most));
}

function wholeNumber(flag: string, text: string, most = 10_000): number {
  const value = Number(text);
  if (!Number.isInteger(value) || value < 1 || value > most) {
    throw new Error(`${flag}: ${JSON.stringify(text)} is not an integer from 1 to ${most}`);
  }
  return value;
}
