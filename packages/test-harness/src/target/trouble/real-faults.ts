import type { TargetFaults } from '@tikv-client/workloads';
import { networkFaultNames, processFaultNames } from '@tikv-client/workloads/internal';

/** What can happen to a server that is not in this process: on the way to it, and, where the harness started it, to itself. */
export function realFaultNames(isStarted: boolean): readonly string[] {
  return isStarted ? [...networkFaultNames, ...processFaultNames] : networkFaultNames;
}

/** Whether one of these happens on the way. */
export function needProxy(names: readonly string[]): boolean {
  return names.some((name) => networkFaultNames.includes(name));
}

/** The faults of several sources as one. */
export function joinFaults(...parts: ReadonlyArray<TargetFaults | undefined>): TargetFaults {
  const present = parts.filter((part) => part !== undefined);
  return {
    names: present.flatMap(({ names }) => names),
    draw(name, ...rest) {
      const source = present.find(({ names }) => names.includes(name));
      if (source === undefined) throw new RangeError(`there is no fault ${name}`);
      return source.draw(name, ...rest);
    },
  };
}
