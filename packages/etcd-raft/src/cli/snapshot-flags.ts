import { bumpOf, isTrue, onlyFile, parseSubcommand, UsageError } from '@tikv-client/etcd-server/internal/cli';
import { snapshotFlagTable } from './snapshot-usage.js';

const formats = ['simple', 'json', 'table', 'fields'] as const;
export type StatusFormat = (typeof formats)[number];

export type SnapshotOptions = Readonly<Record<keyof typeof snapshotFlagTable, string>> & {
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
  const { values: options, given, positionals } = parseSubcommand(snapshotFlagTable, args);
  const format = formats.find((known) => known === options['write-out']);
  if (format === undefined) {
    throw new UsageError(
      `--write-out must be one of ${formats.join(', ')}, got ${JSON.stringify(options['write-out'])}`,
    );
  }
  const file = onlyFile(positionals);
  if (file === '') throw new UsageError('FILE is empty');
  const isTrusted = options['skip-hash-check'] === 'true';
  const { 'bump-revision': amount, 'mark-compacted': mark } = options;
  const bump = bumpOf(amount, Number(amount) > 0 ? isTrue(mark) : mark === 'true');
  return { file, options: { ...options, 'write-out': format }, given, bump, isTrusted };
}
