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

Measures ours and peers side by side; without a name, everything.

${Object.entries(benches)
  .map(([name, { about, operations }]) => {
    const choice = operations === undefined ? '' : `\n${' '.repeat(16)}operations: ${operations.join(', ')}`;
    return `  ${name.padEnd(14)}${about}${choice}`;
  })
  .join('\n')}

  --seconds N       measured time of one contender in one round (3)
  --rounds N        rounds, of which medians are shown (3)
  --in-flight N,…   calls kept under way, 1 to 256 (client-go, regions, etcd: 64; others: 1,64,256)
  --connections N,… over how many connections etcd's tool asks, at most one for each call in flight (8)
  --value-bytes N   length of values that client-go and transactions write and read (100)
  --operations X,…  only these operations of the benchmarks that have some

etcd in full, about an hour:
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
    throw new Error(`${flag}: ${JSON.stringify(text)} is not a whole number from 1 to ${most}`);
  }
  return value;
}
