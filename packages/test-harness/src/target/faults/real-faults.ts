import type { SqlServer } from '@tikv-client/sql-session';
import type { TargetFaults } from '@tikv-client/workloads';
import { networkFaultNames, processFaultNames } from '@tikv-client/workloads/internal';

/** A SQL server, reached through a proxy if network faults need one, and the faults that can be injected into it. */
export interface FaultInjection {
  readonly server: SqlServer;
  readonly faults: TargetFaults;
}

/** The faults of a real server: network faults, and process faults if the harness started it. */
export function realFaultNames(isStarted: boolean): readonly string[] {
  return isStarted ? [...networkFaultNames, ...processFaultNames] : networkFaultNames;
}

/** Whether any of these faults needs a proxy. */
export function needProxy(names: readonly string[]): boolean {
  return names.some((name) => networkFaultNames.includes(name));
}

/** Merges several catalogues of faults. */
export function joinFaults(...parts: ReadonlyArray<TargetFaults | undefined>): TargetFaults {
  const present = parts.filter((part) => part !== undefined);
  return {
    names: present.flatMap(({ names }) => names),
    draw(name, ...rest) {
      const source = present.find(({ names }) => names.includes(name));
      if (source === undefined) throw new RangeError(`unknown fault ${name}`);
      return source.draw(name, ...rest);
    },
  };
}
