import { parseDuration } from '@tikv-client/runtime/internal';
import { Command } from 'commander';
import type { Option, OutputConfiguration } from 'commander';
import { dump } from '../commands/dump.js';
import { gc } from '../commands/gc.js';
import { holds } from '../commands/holds.js';
import { health, locks } from '../commands/inspect.js';
import { get, scan, terminalScanLimit } from '../commands/read.js';
import { restore } from '../commands/restore.js';
import { watch } from '../commands/watch.js';
import { put, remove } from '../commands/write.js';
import type { CommonFlags, Context } from '../context/context.js';
import { parseCount, parsePositiveDuration, parseFeedStart, parseSize } from '../format/quantities.js';
import {
  atFlag,
  commonFlags,
  flag,
  forceFlag,
  formatFlags,
  keyFormatFlag,
  rangeFlags,
  rawFlag,
  singleFlag,
} from './flags.js';

/** A parsed command line. */
export interface Invocation {
  readonly flags: CommonFlags;
  run(context: Context): Promise<void>;
}

interface Definition {
  readonly name: string;
  /** The name of the same command in etcdctl or redis-cli. */
  readonly alias?: string;
  readonly group: string;
  readonly summary: string;
  readonly details: string;
  /** The help of each positional argument, by its syntax. */
  readonly args?: Readonly<Record<string, string>>;
  readonly flags: readonly Option[];
  readonly examples: readonly string[];
  run(context: Context, command: Command): Promise<void>;
}

const epilogue = `
Connection:
  Every command takes --url or the variable TIKV_URL, such as tikv://pd-1:2379,pd-2:2379?keyspace=shop.
  There is no default address.

Exit codes:
  0    Success
  1    The command failed, or the cluster is not healthy
  2    Usage or configuration error
  3    The key or the hold was not found
  4    The outcome of a write is undetermined: it may have been applied
  5    A safety check stopped the command
  6    The dump is damaged, truncated or of a newer version
  130  Interrupted`;

/** Builds the command line. Parsing calls `onParsed` and runs nothing. */
export function createProgram(
  version: string,
  output: OutputConfiguration,
  onParsed: (invocation: Invocation) => void,
): Command {
  const program = new Command('tikv')
    .description('Read, write, watch, dump and restore the data of a TiKV cluster.')
    .version(version, '-V, --version', 'Print the version')
    .helpOption('-h, --help', 'Print help')
    .helpCommand(false)
    .configureOutput(output)
    .showHelpAfterError('Run the command with --help for its usage.')
    .exitOverride()
    .addHelpText('after', epilogue);
  // Shared flags are also accepted before the command's name. Commander then parses them at the top level, wherever
  // they appear.
  for (const option of commonFlags()) program.addOption(option.hideHelp());
  for (const definition of [...keyCommands(), ...clusterCommands(), ...dumpCommands()]) {
    const { name, alias, group, summary, details, args = {}, flags, examples } = definition;
    const command = program.command(name).helpGroup(group).summary(summary).description(`${summary}. ${details}`);
    for (const [syntax, help] of Object.entries(args)) command.argument(syntax, help);
    for (const option of [...flags, ...commonFlags()]) command.addOption(option);
    if (alias !== undefined) command.alias(alias);
    const exampleText = `Examples:\n${examples.map((line) => `  ${line}`).join('\n')}`;
    command.addHelpText('after', `\n${exampleText}`);
    command.showHelpAfterError(`Run tikv ${name} --help for its usage. ${exampleText}`);
    command.action(() =>
      onParsed({ flags: command.optsWithGlobals(), run: (context) => definition.run(context, command) }),
    );
  }
  return program.commandsGroup('Help:').helpCommand('help [command]', 'Print the help of a command');
}

function keyCommands(): Definition[] {
  const group = 'Keys:';
  return [
    {
      name: 'get',
      group,
      summary: 'Print the value of a key',
      details: 'Exits with 3 if the key does not exist.',
      args: { '<key>': 'The key to read' },
      flags: [
        rawFlag('Read'),
        atFlag('Read'),
        flag('--binary', 'Write the exact bytes of the value, without escapes or a newline').conflicts('valueFormat'),
        ...formatFlags(),
      ],
      examples: ['tikv get user/1', 'tikv get logo --binary > logo.png'],
      run: (context, command) => get(context, command.args[0]!, command.opts()),
    },
    {
      name: 'put',
      alias: 'set',
      group,
      summary: 'Write a key',
      details: 'It replaces any existing value. Put -- before a key or value that starts with a dash.',
      args: { '<key>': 'The key to write', '[value]': 'The value. Text is stored as it is, without escapes' },
      flags: [
        flag('--stdin', 'Read the value from standard input, including any final newline'),
        rawFlag('Write'),
        flag(
          '--ttl <duration>',
          'Expire a raw key after this time, such as 30s or 12h (default: never)',
          parsePositiveDuration,
        ),
        forceFlag(),
        ...formatFlags(),
      ],
      examples: [`tikv put user/1 '{"name":"Ada"}'`, 'tikv put logo --stdin < logo.png'],
      run: (context, command) => put(context, command.args[0]!, command.args[1], command.opts()),
    },
    {
      name: 'delete',
      alias: 'del',
      group,
      summary: 'Delete a key or a range',
      details: 'Deleting an absent key succeeds. A range is deleted in batches of 1,024 keys, not atomically.',
      args: { '[key]': 'The key to delete' },
      flags: [
        flag('--yes', 'Confirm the deletion of a range. Without this flag, its keys are only counted'),
        rawFlag('Delete'),
        forceFlag(),
        ...rangeFlags('instead of a key', flag('--all', 'Select every key').conflicts(['prefix', 'start', 'end'])),
        keyFormatFlag(),
      ],
      examples: ['tikv delete user/1', 'tikv delete --prefix session/ --yes'],
      run: (context, command) => remove(context, command.args[0], command.opts()),
    },
    {
      name: 'scan',
      group,
      summary: 'Print the keys and values of a range',
      details: 'Each line has a key, a tab and a value. Transactional keys are read from one snapshot.',
      flags: [
        flag(
          '--limit <n>',
          `Print at most n keys (default: ${terminalScanLimit} on a terminal, otherwise all)`,
          parseCount,
        ),
        flag('--reverse', 'Print the keys in descending order'),
        flag('--keys-only', 'Print the keys without their values'),
        rawFlag('Read'),
        atFlag('Read'),
        ...rangeFlags('default: all keys'),
        ...formatFlags(),
      ],
      examples: ['tikv scan --prefix user/', `tikv scan --key-format tuple --prefix 'order/("ada")' --json`],
      run: (context, command) => scan(context, command.opts()),
    },
    {
      name: 'watch',
      group,
      summary: 'Print changes as they are committed',
      details:
        'Each line has a commit timestamp, put or delete, a key and a value, separated by tabs. Under API v1, the range must exclude keys that start with r.',
      args: { '[key]': 'A single key to watch' },
      flags: [
        flag(
          '--after <position>',
          'Start after a position that an earlier watch printed, a PD timestamp, or a time such as 2026-01-31T12:00:00Z (default: now)',
          parseFeedStart,
        ),
        flag('--limit <n>', 'Exit after the batch that contains the nth change (default: never)', parseCount),
        flag('--previous', 'Also print the value that each change replaced'),
        flag('--no-previous', 'Neither print nor buffer replaced values (default)'),
        flag(
          '--buffer <size>',
          'Memory limit for changes that are not printed yet. The largest transaction must fit, and so must all that are open at one time',
          parseSize,
        ).default(64 * 2 ** 20, '64MiB'),
        flag(
          '--checkpoints',
          'After each batch, print a timestamp from which --after continues without a gap. With --json, also a position',
        ),
        flag('--raw', 'Watch raw keys instead of transactional keys (API v2 only)'),
        ...rangeFlags('default: all keys'),
        ...formatFlags(),
      ],
      examples: ['tikv watch --prefix jobs/', 'tikv watch config --limit 1 --json'],
      run: (context, command) => watch(context, command.args[0], command.opts()),
    },
  ];
}

function clusterCommands(): Definition[] {
  const group = 'Cluster:';
  return [
    {
      name: 'locks',
      group,
      summary: 'List the locks that transactions hold',
      details: 'It removes none. A lock has expired when its age exceeds its TTL and its primary lock has expired too.',
      flags: [
        flag('--limit <n>', 'List at most n locks, up to 10000', (text) => parseCount(text, 10_000)).default(1000),
        ...rangeFlags('default: all keys'),
        keyFormatFlag(),
      ],
      examples: ['tikv locks --prefix account/'],
      run: (context, command) => locks(context, command.opts()),
    },
    {
      name: 'health',
      group,
      summary: 'Check PD, every store and its disk space',
      details: 'Exits with 1 if the cluster is degraded or down.',
      flags: [],
      examples: ['tikv health --url tikv://pd-1:2379'],
      run: (context) => health(context),
    },
    {
      name: 'gc',
      group,
      summary: 'Collect old versions once',
      details:
        'It advances the GC safe point of the whole cluster, for all keyspaces, which cannot be undone. It fails on a cluster with TiDB, which collects garbage itself.',
      flags: [
        flag(
          '--keep <duration>',
          'Keep this much history, such as 1h or 7d (required)',
          parsePositiveDuration,
        ).makeOptionMandatory(),
        flag(
          '--grace <duration>',
          'Wait this long between announcing the safe point and applying it. Use 0s only if nothing is reading',
          (text) => (parseDuration(text) === 0 ? 0 : parsePositiveDuration(text)),
        ).default(100_000, '100s'),
        flag('--all-keyspaces', 'Also advance the safe points of other keyspaces that have their own'),
        flag('--force', 'Allow keeping less than 10m of history, which can abort running transactions'),
        flag('--ignore-stopped-tidb', 'Collect although TiDB has used the cluster, provided that none is running'),
      ],
      examples: ['tikv gc --keep 1h'],
      run: (context, command) => gc(context, command.opts()),
    },
    {
      name: 'holds',
      group,
      summary: 'List or remove the holds on garbage collection',
      details: 'It covers the service safe points and GC barriers of all keyspaces, oldest first.',
      flags: [
        singleFlag(
          '--remove <id>',
          'Remove the hold with this id, as listed. Its owner may lose the history that it needs',
        ),
      ],
      examples: ['tikv holds', 'tikv holds --remove change-feed-search-index'],
      run: (context, command) => holds(context, command.opts()),
    },
  ];
}

function dumpCommands(): Definition[] {
  const group = 'Dumps:';
  return [
    {
      name: 'dump',
      group,
      summary: 'Save a range of keys to a file',
      details: 'Transactional keys are saved as of one timestamp. It never overwrites a file.',
      args: { '<file>': 'The file to create, or - for standard output' },
      flags: [
        flag('--resume', 'Continue an interrupted dump in the file, or start one if the file does not exist'),
        flag('--raw', 'Save raw keys with their TTLs instead of transactional keys. This is not a snapshot'),
        atFlag('Save'),
        flag(
          '--keep-snapshot <duration>',
          'Hold back garbage collection for this long after an interruption, so that the dump can be resumed',
          parsePositiveDuration,
        )
          .default(3_600_000, '1h')
          .conflicts('raw'),
        flag(
          '--hold-for <duration>',
          'Hold back garbage collection for this long after the dump is complete, so that a watch can start at its timestamp',
          parsePositiveDuration,
        ).conflicts('raw'),
        ...rangeFlags('default: all keys'),
        keyFormatFlag(),
      ],
      examples: ['tikv dump users.dump --prefix user/', 'tikv dump - | gzip > all.dump.gz'],
      run: (context, command) => dump(context, command.args[0]!, command.opts()),
    },
    {
      name: 'restore',
      group,
      summary: 'Write the keys of a dump to a cluster',
      details:
        "A file is verified completely before the first write. By default, the dump's range must be empty in the cluster. The restore succeeds only if it can read the keys back afterwards.",
      args: { '<file>': 'The dump, or - for standard input' },
      flags: [
        flag('--check', 'Only verify the dump. No cluster is needed').conflicts([
          'resume',
          'overwrite',
          'allowChanges',
          'force',
        ]),
        flag('--resume', 'Continue an interrupted restore, after checking that the range holds only its keys'),
        flag('--overwrite', 'Replace existing values. Keys that the dump lacks are kept').conflicts('resume'),
        flag('--allow-changes', 'Let other clients change or delete restored keys meanwhile. Nothing is read back'),
        flag('--raw', 'Fail unless the dump holds raw keys (default: restore the kind that it holds)'),
        forceFlag(),
        keyFormatFlag(),
      ],
      examples: ['tikv restore users.dump', 'tikv restore users.dump --check'],
      run: (context, command) => restore(context, command.args[0]!, command.opts()),
    },
  ];
}
