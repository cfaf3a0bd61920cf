import { UsageError } from '@tikv-client/etcd-server/internal/cli';
import { nearestName } from './nearest-name.js';

const defaults = {
  endpoints: '127.0.0.1:2379',
  user: '',
  cacert: '',
  cert: '',
  key: '',
  'data-dir': '',
  'wal-dir': '',
  name: 'default',
  'initial-cluster': '',
  'initial-cluster-state': 'new',
  'initial-cluster-token': 'etcd-cluster',
  'initial-advertise-peer-urls': 'http://localhost:2380',
  'write-out': 'simple',
  'bump-revision': '0',
  'mark-compacted': 'false',
  'skip-hash-check': 'false',
  check: 'false',
  replace: 'false',
  'accept-data-loss': 'false',
};
/** The boolean flags. As in etcdutl, they take a value only after an equals sign. */
const switches: readonly string[] = ['accept-data-loss', 'check', 'mark-compacted', 'replace', 'skip-hash-check'];
const formats = ['simple', 'json', 'table', 'fields'] as const;
export type StatusFormat = (typeof formats)[number];

export type SnapshotOptions = Readonly<Record<keyof typeof defaults, string>> & {
  readonly 'write-out': StatusFormat;
};

export interface SnapshotFlags {
  readonly file: string;
  /** The flag values, with defaults filled in. */
  readonly options: SnapshotOptions;
  /** The flags that were set explicitly. */
  readonly given: ReadonlySet<string>;
  /** The amount that `restore` adds to the revision. */
  readonly bump: number;
  /** Whether verification of the checksum is skipped, so that a file without one is accepted. */
  readonly isTrusted: boolean;
}

/**
 * Parses the arguments of a `snapshot` subcommand: one file, and flags as `--name=value` or `--name value`.
 * @throws UsageError
 */
export function snapshotFlags(args: readonly string[]): SnapshotFlags {
  const options = { ...defaults };
  const given = new Set<string>();
  const files: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const argument = args[at]!;
    const match = /^(--?([^-=][^=]*))(?:=(.*))?$/s.exec(argument);
    if (match === null) {
      files.push(argument);
      continue;
    }
    const [, flag = '', written = ''] = match;
    const name = written === 'w' ? 'write-out' : written;
    if (!isOption(name)) {
      const nearest = nearestName(name, Object.keys(defaults));
      throw new UsageError(`unknown flag ${flag}${nearest === undefined ? '' : `, did you mean --${nearest}?`}`);
    }
    const value = match[3] ?? (switches.includes(name) ? 'true' : args[++at]);
    // After an empty shell variable, the next flag would become the value. Without `--check`, a restore writes.
    if (value === undefined || (match[3] === undefined && isOption(/^--?([^=]*)/.exec(value)?.[1] ?? ''))) {
      throw new UsageError(`${flag} needs a value`);
    }
    if (['accept-data-loss', 'check', 'replace'].includes(name) && value !== 'true' && value !== 'false') {
      throw new UsageError(`--${name} must be true or false, got ${JSON.stringify(value)}`);
    }
    options[name] = value;
    given.add(name);
  }
  const format = formats.find((known) => known === options['write-out']);
  if (format === undefined) {
    throw new UsageError(
      `--write-out must be one of ${formats.join(', ')}, got ${JSON.stringify(options['write-out'])}`,
    );
  }
  const [file] = files;
  if (file === undefined || files.length > 1) throw new UsageError(`expected one FILE, got ${files.length}`);
  if (file === '') throw new UsageError('FILE is empty');
  const isTrusted = options['skip-hash-check'] === 'true';
  return { file, options: { ...options, 'write-out': format }, given, bump: bumpOf(options), isTrusted };
}

/**
 * Parses `--bump-revision`. It requires `--mark-compacted`, because clients could otherwise resume old watches in a
 * history that differs from the one they saw.
 */
function bumpOf(options: Readonly<typeof defaults>): number {
  const written = options['bump-revision'];
  const bump = /^\d{1,15}$/.test(written) ? Number(written) : undefined;
  if (bump === undefined)
    throw new UsageError(`--bump-revision must be a non-negative integer, got ${JSON.stringify(written)}`);
  if (bump > 0 !== (options['mark-compacted'] === 'true')) {
    throw new UsageError('--bump-revision NUMBER and --mark-compacted must be used together');
  }
  return bump;
}

function isOption(name: string): name is keyof typeof defaults {
  return Object.hasOwn(defaults, name);
}
