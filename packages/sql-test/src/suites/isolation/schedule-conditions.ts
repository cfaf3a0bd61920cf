import type { RunScheduleOptions, Schedule } from '@tikv-client/sql-schedule';
import { isIsolationLevel } from '@tikv-client/sql-schedule/internal';
import type { Capability } from '@tikv-client/sql-session';

/** The isolation level and settings under which a schedule runs. */
export interface Conditions {
  /** The suffix of the test's id. Empty for the server's defaults. */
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
  'tidb_foreign_key_check_in_shared_lock=on': {
    suffix: '.tidb_foreign_key_check_in_shared_lock-on',
    needs: ['tidb-variables', 'shared-locks'],
    options: { settings: { tidb_foreign_key_check_in_shared_lock: 'on' } },
  },
};

/** Returns the server's defaults, and each combination of level and settings that a `when` clause names. */
export function conditionsOf({ lines, finally: last, always, exactlyOne }: Schedule): readonly Conditions[] {
  const all = new Map([['', asItIs]]);
  for (const { variants } of [...lines, ...last, ...always, ...exactlyOne])
    for (const { when } of variants) {
      // Sort the settings, so that `when` clauses that differ only in order run only once.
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
