import type { RunScheduleOptions, Schedule } from '@tikv-client/sql-schedule';
import { isIsolationLevel } from '@tikv-client/sql-schedule/internal';
import type { Capability } from '@tikv-client/sql-session';

/** What a schedule is played under. */
export interface Conditions {
  /** For the test's id; empty for the server as it is. */
  readonly suffix: string;
  readonly needs: readonly Capability[];
  readonly options: Pick<RunScheduleOptions, 'isolation' | 'settings'>;
}

const asItIs: Conditions = { suffix: '', needs: [], options: {} };

const known: Readonly<Record<string, Conditions>> = {
  'repeatable read': asItIs,
  'read committed': { suffix: '.RC', needs: [], options: { isolation: 'READ COMMITTED' } },
  'read uncommitted': { suffix: '.RU', needs: ['read-uncommitted'], options: { isolation: 'READ UNCOMMITTED' } },
  serializable: { suffix: '.SER', needs: ['serializable'], options: { isolation: 'SERIALIZABLE' } },
  'innodb_snapshot_isolation=on': {
    suffix: '.SI',
    needs: ['snapshot-isolation-switch'],
    options: { settings: { innodb_snapshot_isolation: 'ON' } },
  },
};

/** The server as it is, and each combination of level and settings that a `when` of the schedule asks for. */
export function conditionsOf({ lines, finally: last, always, exactlyOne }: Schedule): readonly Conditions[] {
  const all = new Map([['', asItIs]]);
  for (const { variants } of [...lines, ...last, ...always, ...exactlyOne])
    for (const { when } of variants) {
      // In one order, so that the same conditions are played once.
      const facts = [...when.filter(isIsolationLevel), ...when.filter((fact) => fact.includes('=')).toSorted()];
      const together = facts.map(conditionOf).reduce(join, asItIs);
      all.set(together.suffix, together);
    }
  return [...all.values()];
}

function conditionOf(fact: string): Conditions {
  const [name = '', value = ''] = fact.split('=');
  return (
    known[fact] ?? {
      suffix: `.${fact.replaceAll(/\W+/g, '-')}`,
      needs: name.startsWith('tidb_') ? ['tidb-variables'] : [],
      options: { settings: { [name]: value } },
    }
  );
}

function join(one: Conditions, other: Conditions): Conditions {
  return {
    suffix: one.suffix + other.suffix,
    needs: [...one.needs, ...other.needs],
    options: {
      isolation: other.options.isolation ?? one.options.isolation,
      settings: { ...one.options.settings, ...other.options.settings },
    },
  };
}
