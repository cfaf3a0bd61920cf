import type { Random } from '@tikv-client/runtime';
import type { KeyMode, Target, TargetFault, TargetFaults } from '@tikv-client/workloads';
import { currentFaultName, describeFault, faultNames } from './faults.js';
import type { FaultAction } from './faults.js';
import { completeClient } from './minimal-client.js';
import type { MinimalClient } from './minimal-client.js';

/** The members of a `DemoTarget` that a `Target` does not have. */
export interface DemoTargetMembers {
  /** @deprecated The number of stores, or 0 for a real cluster. `Target.faults` chooses stores itself. */
  readonly stores: number;
  /** @deprecated Use `Target.split`. */
  prepare?(mode: KeyMode, prefix: Uint8Array): Promise<void>;
  /** @deprecated Use `Target.faults`. */
  perform?(action: FaultAction, mode: KeyMode, keyBelow: Uint8Array): Promise<void>;
  /** @deprecated Call the function that `TargetFault.perform` returns. */
  heal?(): Promise<void>;
}

/** @deprecated Use `Target`. */
export interface DemoTarget extends Target, DemoTargetMembers {}

/** The target that `runDemo` accepts: a `Target` or a `DemoTarget`, whose clients may lack some methods. */
export interface MinimalTarget extends Omit<Target, 'connect'>, Partial<DemoTargetMembers> {
  /** Opens a client. */
  connect(options: Parameters<Target['connect']>[0]): Promise<MinimalClient>;
}

/**
 * Adapts a target to `Target`. If it has both a current member and its deprecated equivalent, the current member is
 * used.
 */
export function toTarget(target: MinimalTarget): Target {
  const { description, prefix, mostKeys, hasChangeFeed, hasSerializable } = target;
  return {
    description,
    prefix,
    mostKeys,
    hasChangeFeed,
    hasSerializable,
    connect: async (options) => completeClient(await target.connect(options)),
    async split(mode, borders) {
      const [first] = borders;
      if (target.split !== undefined) await target.split(mode, borders);
      else if (first !== undefined) await target.prepare?.(mode, workloadPrefix(prefix, first));
    },
    faults: target.faults ?? (target.perform === undefined ? undefined : faultsOf(target)),
    ...(target.truth === undefined ? {} : { truth: target.truth.bind(target) }),
    close: () => target.close(),
  };
}

/** Returns the prefix of the workload that `key` belongs to: the target's prefix, followed by `MODE/NAME/`. */
function workloadPrefix(prefix: Uint8Array, key: Uint8Array): Uint8Array {
  const slash = 0x2f;
  return key.subarray(0, key.indexOf(slash, key.indexOf(slash, prefix.length) + 1) + 1);
}

function faultsOf(target: MinimalTarget): TargetFaults {
  let active = 0;
  return {
    names: faultNames.map(currentFaultName),
    draw(name, random, mode, keys): TargetFault {
      const [action, undo] = actionsOf(name, target.stores ?? 1, random);
      const key = keys[random.below(Math.max(1, keys.length))] ?? target.prefix;
      return {
        name,
        text: describeFault(action),
        lasts: undo !== undefined,
        async perform() {
          await target.perform?.(action, mode, key);
          if (undo === undefined) return () => undefined;
          active += 1;
          return async () => {
            try {
              await target.perform?.(undo, mode, key);
            } finally {
              active -= 1;
              if (active === 0) await target.heal?.();
            }
          };
        },
      };
    },
  };
}

function actionsOf(name: string, stores: number, random: Random): readonly [action: FaultAction, undo?: FaultAction] {
  switch (name) {
    case 'split':
    case 'transfer-leader':
      return [{ fault: name }];
    case 'stop-store': {
      const store = random.below(Math.max(1, stores));
      return [
        { fault: 'kill-store', store },
        { fault: 'start-store', store },
      ];
    }
    case 'pd-leaderless':
      return [{ fault: name }, { fault: 'pd-leader' }];
    default:
      throw new RangeError(`a DemoTarget cannot inject the fault "${name}"; implement Target.faults`);
  }
}
