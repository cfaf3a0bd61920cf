import type { SnapshotFlags } from './snapshot-flags.js';

interface SaveSource {
  readonly kind: 'directory' | 'endpoint';
  readonly warning?: string;
}

const connectionFlags = ['endpoints', 'user', 'cacert', 'cert', 'key'];

/** Decides what `save` reads. A connection flag wins, because a script may pass the flags of `restore` to `save` too. */
export function saveSourceOf({ options, given }: SnapshotFlags): SaveSource {
  const connection = connectionFlags.find((name) => given.has(name));
  if (options['data-dir'] !== '') {
    if (connection === undefined) return { kind: 'directory' };
    return { kind: 'endpoint', warning: `--data-dir is ignored, because --${connection} is set` };
  }
  if (connection !== undefined || !(given.has('data-dir') || given.has('wal-dir'))) return { kind: 'endpoint' };
  const reason = given.has('data-dir') ? '--data-dir is empty' : '--wal-dir is ignored without --data-dir';
  return { kind: 'endpoint', warning: `${reason}, so this saves the running member at ${options.endpoints}` };
}
