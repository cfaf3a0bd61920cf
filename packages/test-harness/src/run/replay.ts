import type { DemoOptions } from './options.js';

/** Quotes a word for a POSIX shell, if it needs quoting. */
export function quoteWord(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

/**
 * The `demo` command line for these options: the seed, and whatever differs from the defaults. `user` is the etcd user,
 * and `launcher` has the words before the flags.
 */
export function replayCommand(options: DemoOptions, user?: string, launcher = 'tikv-harness demo'): string {
  const login = user === undefined ? '' : `${encodeURIComponent(user)}@`;
  const flags: ReadonlyArray<readonly [flag: string, value: string | number | undefined, byDefault?: string | number]> =
    [
      ['seed', options.seed],
      ['mode', options.mode],
      ['data', options.data],
      ['workloads', options.workloads?.join(',')],
      ['faults', options.faults === undefined ? undefined : options.faults.join(',') || 'none'],
      ['duration', options.durationMs === undefined ? undefined : `${options.durationMs}ms`],
      ['operations', options.operations],
      ['records', options.records, 1000],
      ['value-size', options.valueBytes, 100],
      ['concurrency', options.concurrency, 64],
      ['accounts', options.accounts, 200],
      ['stores', options.stores, 3],
      ['regions', options.regions, 4],
      ['max-history', options.maxHistory, 1_500_000],
      ['timeout', `${options.callTimeoutMs}ms`, '15000ms'],
      ['pd', options.pd?.join(',')],
      [
        'target',
        options.etcd === undefined
          ? undefined
          : `etcd${options.etcd.length > 0 ? `://${login}` : ''}${options.etcd.join(',')}`,
      ],
      ['ca', options.ca],
      ['cert', options.cert],
      ['key', options.key],
      ['start', options.start],
      ['api-version', options.apiVersion],
      ['keyspace', options.keyspace],
    ];
  const given = flags.filter(([, value, byDefault]) => value !== undefined && value !== byDefault);
  return [launcher, ...given.map(([flag, value]) => `--${flag} ${quoteWord(String(value))}`)].join(' ');
}
