// The flags that several commands share, by help group.
import { InvalidArgumentError, Option } from 'commander';
import type { Command } from 'commander';
import { CommandError } from '../command-error.js';
import { keyFormats, valueFormats } from '../format/formats.js';
import { parseTimestamp } from '../format/quantities.js';

/** Defines a flag. A `CommandError` of its parser becomes a usage error that names the flag. */
export function flag(syntax: string, help: string, parse?: (text: string) => unknown): Option {
  const option = new Option(syntax, help);
  if (parse === undefined) return option;
  return option.argParser((text) => {
    try {
      return parse(text);
    } catch (error) {
      throw error instanceof CommandError ? new InvalidArgumentError(error.message) : error;
    }
  });
}

/**
 * Defines a flag that cannot be repeated. If the last occurrence won, a dump with two `--prefix` flags would silently
 * lack the keys of the first.
 */
export function singleFlag(syntax: string, help: string): Option {
  return new Option(syntax, help).argParser((text, previous: string | undefined) => {
    if (previous !== undefined) throw new InvalidArgumentError('The flag is given twice. Run one command for each.');
    return text;
  });
}

/** Fails if a flag took another flag of the command as its value, as `--prefix $UNSET --raw` does. */
export function rejectFlagAsValue(command: Command, args: readonly string[]): void {
  const optionOf = (word: string | undefined): Option | undefined =>
    word === undefined ? undefined : command.options.find(({ long, short }) => word === long || word === short);
  for (const [at, word] of args.entries()) {
    if (word === '--') return;
    const next = args[at + 1];
    if (optionOf(word)?.required === true && optionOf(next?.split('=', 1)[0]) !== undefined) {
      command.error(
        `error: ${word} needs a value. If you mean the value ${next}, write ${optionOf(word)?.long}=${next}`,
      );
    }
  }
}

export function rawFlag(verb: string): Option {
  return flag('--raw', `${verb} raw keys instead of transactional keys`);
}

export function atFlag(verb: string): Option {
  const help = `${verb} the data as of a PD timestamp, or a time such as 2026-01-31T12:00:00Z (default: now)`;
  return flag('--at <time>', help, parseTimestamp).conflicts('raw');
}

export function forceFlag(): Option {
  return flag('--force', "Write even if that mixes raw and transactional keys under API v1, or touches TiDB's keys");
}

/** `byDefault` describes what the command does without a range. */
export function rangeFlags(byDefault: string, ...more: Option[]): Option[] {
  return inGroup(`Key range (${byDefault}):`, [
    singleFlag('--prefix <key>', 'Select the keys that start with this prefix').conflicts(['start', 'end']),
    singleFlag('--start <key>', 'Select the keys from this key on, including it'),
    singleFlag('--end <key>', 'Select the keys before this key, excluding it'),
    ...more,
  ]);
}

export function keyFormatFlag(): Option {
  const help =
    'How keys are written in arguments and results. In text, \\xNN is one byte. A tuple looks like ("ada", 42)';
  return flag('--key-format <format>', help).choices(keyFormats).default('text').helpGroup('Input and output:');
}

export function formatFlags(): Option[] {
  const help = 'How values are written in arguments, on stdin and in results';
  const values = flag('--value-format <format>', help).choices(valueFormats).default('text');
  return [keyFormatFlag(), values.helpGroup('Input and output:')];
}

export function commonFlags(): Option[] {
  return [
    ...inGroup('Input and output:', [
      flag('--json', 'Print results, warnings and errors as JSON lines. 64-bit numbers are strings'),
      flag('-q, --quiet', 'Print no progress or status messages on stderr'),
    ]),
    ...inGroup('Connection:', [
      flag('-u, --url <url>', 'The cluster, as tikv://PD_HOST:PORT[,…][?keyspace=NAME&ca=FILE&…] (default: $TIKV_URL)'),
    ]),
  ];
}

function inGroup(heading: string, options: Option[]): Option[] {
  return options.map((option) => option.helpGroup(heading));
}
