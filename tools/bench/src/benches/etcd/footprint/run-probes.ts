import { setTimeout as sleep } from 'node:timers/promises';
import type { EtcdProgram } from '../../../../../peers/src/etcd/etcd-servers.js';
import { pinned } from '../../../measure/processes.js';
import type { Settings } from '../../../measure/settings.js';
import { figure, printRows } from '../../../measure/tables.js';
import { footprintProbes } from './footprint-probes.js';
import { growthProbes } from './growth-probes.js';
import { MemberProcess } from './member-process.js';
import type { Probe } from './probe.js';

export const probes: readonly Probe[] = [...footprintProbes, ...growthProbes];

/**
 * Runs a probe (a set of measurements on a new member) `rounds` times on each program and prints the medians. Members
 * idle for `seconds` before RSS is read.
 */
export async function runProbe(
  probe: Probe,
  programs: readonly EtcdProgram[],
  { seconds, rounds }: Pick<Settings, 'seconds' | 'rounds'>,
): Promise<void> {
  const runs = programs.map((): (readonly number[])[] => []);
  for (let round = 0; round < rounds; round += 1) {
    for (const [place, { name, command }] of programs.entries()) {
      const [file = name, ...args] = pinned(command, 1);
      const run = (member: MemberProcess): Promise<readonly number[]> => probe.run(member, () => sleep(seconds * 1000));
      runs[place]!.push(await MemberProcess.run({ name, command: [file, ...args] }, run));
    }
  }
  printRows(
    [probe.operation, ...programs.map(({ name }) => name), 'target'],
    probe.rows.map(({ title, digits, target = '' }, row) => [
      title,
      ...runs.map((own) => figure(median(own.map((figures) => figures[row]!)), digits)),
      target,
    ]),
  );
}

function median(values: readonly number[]): number | undefined {
  return values.toSorted((a, b) => a - b)[values.length >>> 1];
}
