import { readFileSync } from 'node:fs';

/** The CPU time of a process in microseconds, with 10 ms resolution. 0 if it is unavailable. */
export function cpuMicrosOf(pid: string | number | undefined): number {
  const stat = read(pid, 'stat');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11] ?? 0) + Number(fields[12] ?? 0)) * 10_000;
}

/** The resident memory of a process, including mapped files. 0 if it is unavailable. */
export function residentBytesOf(pid: string | number | undefined): number {
  return Number(/^VmRSS:\s+(\d+) kB/m.exec(read(pid, 'status'))?.[1] ?? 0) * 1024;
}

function read(pid: string | number | undefined, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}
