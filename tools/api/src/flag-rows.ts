import { sqlWorkloads } from '../../../packages/sql-test/src/workloads/sql-workloads.js';
import { Command } from 'commander';
import { parseCli } from '../../../packages/embedded-tikv/src/cli/cli-options.js';
import { parseFlagsOf } from '../../../packages/etcd-server/src/cli/parse-flags.js';
import { flagTable as memberTable } from '../../../packages/etcd-raft/src/cli/flags.js';
import { serverConfig } from '../../../packages/etcd-raft/src/cli/server-config.js';
import { serverLogLevel } from '../../../packages/etcd-server/src/cli/server-log.js';
import { snapshotFlags } from '../../../packages/etcd-raft/src/cli/snapshot-flags.js';
import { snapshotFlagTable } from '../../../packages/etcd-raft/src/cli/snapshot-usage.js';
import { migrateFlagTable } from '../../../packages/etcd-raft/src/cli/migrate-usage.js';
import { activeFlags, flagTable, ignoredFlags } from '../../../packages/etcd-tikv/src/cli/flags.js';
import { frontEndConfig } from '../../../packages/etcd-tikv/src/cli/front-end-config.js';
import { restoreFlags } from '../../../packages/etcd-tikv/src/cli/restore-flags.js';
import { parseFaults } from '../../../packages/test-harness/src/cli/plan/fault-names.js';
import { commands as harnessCommands } from '../../../packages/test-harness/src/cli/commands/commands.js';
import { parseCommandLine } from '../../../packages/test-harness/src/cli/parse/parse-command-line.js';
import type { Setting } from '../../../packages/test-harness/src/config/setting.js';
import { allSettings } from '../../../packages/test-harness/src/config/settings.js';
import { faultNames as deprecatedFaults } from '../../../packages/test-harness/src/deprecated/faults.js';
import { demoOptionsSchema } from '../../../packages/test-harness/src/run/options.js';
import { workloadNames } from '../../../packages/test-harness/src/run/registry.js';
import { createProgram } from '../../../packages/tikv-cli/src/cli/program.js';
import type { Row } from './name-list.js';
import { keysOfTable, wordsIn } from './source-tables.js';

/** The subcommands, flags, enumerated values, variables and configuration keys of the programs. */
export async function flagRows(): Promise<Row[]> {
  const embedded = await commandOf(() => parseCli(['--help'], ''));
  const harness = await commandOf(() =>
    parseCommandLine(['--help'], harnessCommands, { environment: {}, version: '' }),
  );
  const tikv = createProgram('', {}, () => undefined);
  return [
    ...commandRows(embedded, ''),
    ...commandRows(harness, ''),
    ...(await harnessRows()),
    ...etcdRows(),
    ...frontEndRows(),
    ...commandRows(tikv, ''),
  ];
}

/**
 * Captures a program's Commander definition by intercepting `Command.parse`. The programs build the definition inside
 * their parse function and do not export it.
 */
async function commandOf(parse: () => unknown): Promise<Command> {
  const original = Object.getOwnPropertyDescriptor(Command.prototype, 'parse')!;
  const captured: Command[] = [];
  Command.prototype.parse = function (this: Command, ...args) {
    captured.push(this);
    return (original.value as Command['parse']).apply(this, args);
  };
  try {
    await parse();
  } finally {
    Object.defineProperty(Command.prototype, 'parse', original);
  }
  if (captured[0] === undefined) throw new Error('a program did not call Commander: update its reader in tools/api');
  return captured[0];
}

/** A command with its aliases, flags and subcommands. `parent` is the text before its name. */
export function commandRows(command: Command, parent: string): Row[] {
  const name = parent + command.name();
  const options = command.options.flatMap((option) => {
    const values =
      option.argChoices ??
      choicesOf((value) => option.parseArg?.(value, undefined), `${option.flags} ${option.description}`);
    const [main, ...others] = [option.long, option.short].filter((flag) => flag !== undefined);
    return [[`${name} ${main}`, values], ...others.map((flag): Row => [`${name} ${flag}`])] satisfies Row[];
  });
  const aliases = command.aliases().map((alias): Row => [parent + alias]);
  return [[name], ...aliases, ...options, ...command.commands.flatMap((child) => commandRows(child, `${name} `))];
}

async function harnessRows(): Promise<Row[]> {
  const rows = Object.entries<Setting>(allSettings).flatMap(([key, { schema, variable, about }]): Row[] => [
    [`tikv-harness setting ${key}`, choicesOf((value) => schema.parse(value), about)],
    ...(variable === undefined ? [] : [[`tikv-harness variable ${variable}`] as const]),
  ]);
  for (const [system, real] of [
    ['tikv', false],
    ['etcd', false],
    ['sql', true],
  ] as const) {
    const place = { system, real, started: true };
    const names = [...(await parseFaults('all', place))];
    // Neither `all` nor the help lists a deprecated name.
    for (const name of deprecatedFaults)
      if ((await parseFaults(name, place).catch(() => undefined)) !== undefined) names.push(name);
    rows.push([`tikv-harness --faults on ${real ? 'a real server' : `embedded ${system}`}`, names]);
  }
  return [
    ...rows,
    ['tikv-harness demo --mode', choicesOf((mode) => demoOptionsSchema.parse({ mode }), '')],
    ['tikv-harness demo --workloads', workloadNames],
    ['tikv-harness workload', [...workloadNames, ...Object.keys(sqlWorkloads)]],
  ];
}

function etcdRows(): Row[] {
  const valuesOf = (name: string, help: string): string[] =>
    choicesOf((value) => serverConfig(parseFlagsOf(memberTable, [`--${name}=${value}`], {})), help);
  return [
    ...Object.entries(memberTable.flags).map(([name, { help }]): Row => [`etcd-raft --${name}`, valuesOf(name, help)]),
    ...Object.keys(memberTable.idle).map((name): Row => [`etcd-raft --${name}`]),
    ...sharedServerRows('etcd-raft'),
    ...Object.keys(snapshotFlagTable).map((name): Row => [`etcd-raft snapshot --${name}`]),
    ['etcd-raft snapshot --write-out', choicesOf((value) => snapshotFlags(['file', `--write-out=${value}`]), '')],
    ...['help', ...Object.keys(migrateFlagTable)].map((name): Row => [`etcd-raft migrate --${name}`]),
  ];
}

function frontEndRows(): Row[] {
  const configure = (flag: string): unknown => {
    const args = ['--pd=pd:7', '--auto-compaction-retention=7', flag];
    return frontEndConfig(parseFlagsOf(flagTable, args, {}), { args, environment: {} });
  };
  return [
    ...Object.entries(activeFlags).map(([name, { help }]): Row => [
      `etcd-tikv --${name}`,
      choicesOf((value) => configure(`--${name}=${value}`), help),
    ]),
    ...ignoredFlags.map((name): Row => [`etcd-tikv --${name}`]),
    ...sharedServerRows('etcd-tikv'),
    ...Object.keys(restoreFlags).map((name): Row => [`etcd-tikv snapshot restore --${name}`]),
  ];
}

/** The values that both etcd servers read from the same tables. */
function sharedServerRows(command: string): Row[] {
  const logLevels = wordsIn('etcd-server/src/cli/server-log.ts').map((word) => word.toLowerCase());
  return [
    [`${command} --feature-gates`, keysOfTable('etcd-server/src/cli/feature-gates.ts', 'defaults')],
    [`${command} --log-level`, logLevels.filter((word) => serverLogLevel(word) !== undefined)],
  ];
}

/**
 * Probe values. A parser that accepts any of them takes free text, a number or a quantity, so it has no enumerated
 * values.
 */
const openValues = ['not-a-choice', '7', '700', '70000', '0.7', '7s', '7m', 'host:7', 'http://localhost:7', 'true'];

/** The enumerated values of a flag: the words of its help and of its error message that its parser accepts. */
function choicesOf(parse: (value: string) => unknown, help: string): string[] {
  const errorOf = (value: string): string | undefined => {
    try {
      parse(value);
      return undefined;
    } catch (error) {
      return String(error);
    }
  };
  if (openValues.some((value) => errorOf(value) === undefined)) return [];
  const words = `${help} ${errorOf(openValues[0]!)}`.match(/\w+(?:[.-]\w+)*/g) ?? [];
  return [...new Set(words)].filter((word) => errorOf(word) === undefined);
}
