const pageBytes = 4096;
const emptyBytes = 5 * pageBytes;

/** Returns the size to report for this much data. As in etcd's file, it counts whole pages and is never 0. */
export function databaseBytes(dataBytes: number): number {
  return emptyBytes + Math.ceil(dataBytes / pageBytes) * pageBytes;
}
