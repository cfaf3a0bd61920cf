import { resolve } from 'node:path';

/** Returns the dedicated WAL directory, or `undefined` if the path is the default location of etcd-raft or etcd. */
export function walDirOf(written: string, dataDir: string): string | undefined {
  const usual = ['.', 'log', 'member/wal'].map((path) => resolve(dataDir, path));
  return written === '' || usual.includes(resolve(written)) ? undefined : written;
}
