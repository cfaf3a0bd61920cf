import type { SqlServer } from '@tikv-client/sql-session';
import type { Expectation } from '../syntax/expectation.js';
import type { Variant } from '../syntax/parse-schedule.js';
import type { RunScheduleOptions } from './schedule-run.js';

/** The isolation level and the variables with which each session starts. */
export type SessionSettings = Pick<RunScheduleOptions, 'isolation' | 'settings'>;

/** The statements that set the variables. */
export function settingStatements({ settings = {} }: SessionSettings): string[] {
  return Object.entries(settings).map(([name, value]) => `SET SESSION ${name} = ${value}`);
}

/** What a line expects on this server and under these settings: its last variant whose `when` clause holds. */
export function expectedUnder(
  { product }: SqlServer,
  { isolation = 'REPEATABLE READ', settings = {} }: SessionSettings,
  variants: readonly Variant[],
): readonly Expectation[] {
  const variables = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  const facts = new Set([product, isolation, ...variables].map((fact) => fact.toLowerCase()));
  return variants.findLast(({ when }) => when.every((fact) => facts.has(fact)))?.expected ?? [{ type: 'done' }];
}

export function isSkipped(expected: readonly Expectation[]): boolean {
  return expected.some(({ type }) => type === 'skipped');
}
