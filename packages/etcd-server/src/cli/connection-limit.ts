import { readFile } from 'node:fs/promises';

/** Descriptors that a member needs for its data, its log and other members; as many as in etcd. */
const own = 150;

/**
 * Connections that a port for clients may have: so many that the member itself never lacks a file descriptor, without which it could not
 * write any more. Undefined: the system has no bound, or does not tell it.
 * @param limits What Linux tells of a process.
 */
export async function connectionLimit(limits = '/proc/self/limits'): Promise<number | undefined> {
  const told = await readFile(limits, 'utf8').catch(() => '');
  const descriptors = Number(/^Max open files +(\d+)/m.exec(told)?.[1]);
  if (Number.isNaN(descriptors)) return undefined;
  if (descriptors > own) return descriptors - own;
  throw new Error(`the limit of ${descriptors} file descriptors is too low: raise it above ${own} with ulimit -n`);
}
