import { readFile } from 'node:fs/promises';

/** File descriptors reserved for the member's data files, WAL and peer connections. etcd reserves the same number. */
const reserved = 150;

/**
 * Returns the maximum number of connections on a client port. The limit keeps clients from exhausting the file
 * descriptors that the member needs for writing. Returns `undefined` if the system has no limit or does not report it.
 * @param limits The path of Linux's resource limits file.
 */
export async function connectionLimit(limits = '/proc/self/limits'): Promise<number | undefined> {
  const content = await readFile(limits, 'utf8').catch(() => '');
  const descriptors = Number(/^Max open files +(\d+)/m.exec(content)?.[1]);
  if (Number.isNaN(descriptors)) return undefined;
  if (descriptors > reserved) return descriptors - reserved;
  throw new Error(`the limit of ${descriptors} file descriptors is too low: raise it above ${reserved} with ulimit -n`);
}
