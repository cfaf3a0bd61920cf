import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { keyBytes } from '../raw/case-list.js';
import type { Step, Text } from '../raw/case-list.js';
import { isReleaseFeature } from '../release-features.js';
import type { ReleaseFeature } from '../release-features.js';
import { isRawRule, rulesOf } from '../tikv-rules.js';
import type { Json } from './command-json.js';

/**
 * One step. The client under test performs it, unless `by` assigns it to the other client, which is a separate process.
 */
export interface TxnStep extends Step {
  readonly by?: 'other';
  /** The names for the timestamps of a `tso` step. */
  readonly names?: readonly string[];
  /** Timestamps to save from the reply: the path of each field, by name. */
  readonly bind?: Readonly<Record<string, string>>;
  /** If set, the reply is not awaited here. An `await` step with this name checks it. */
  readonly later?: string;
  readonly of?: string;
  /** Repeat until the expectation holds. */
  readonly eventually?: true;
  readonly ms?: number;
  readonly command?: string;
  readonly request?: Json;
  readonly at?: string;
  /** A release that lacks one of these features omits the step. */
  readonly needs?: readonly ReleaseFeature[];
}

export interface TxnCase {
  readonly id: string;
  readonly rules: readonly string[];
  /** The cells of the matrix of commands and situations that this case covers. */
  readonly covers?: readonly (readonly [command: string, situation: string])[];
  /** A release that lacks one of these features skips the case. */
  readonly needs?: readonly ReleaseFeature[];
  readonly steps: readonly TxnStep[];
}

export interface TxnCaseList {
  readonly rules: Readonly<Record<string, string>>;
  /**
   * The situations to test for each command. A cell is `null` if a case must cover it, and otherwise gives the reason
   * why there is nothing to test.
   */
  readonly matrix: Readonly<Record<string, Readonly<Record<string, string | null>>>>;
  readonly cases: readonly TxnCase[];
}

/** Steps that the runner performs itself, and `locks`, which it sends to the other client. */
export const runnerOperations: readonly string[] = [
  'split',
  'transferLeader',
  'kill',
  'await',
  'pending',
  'locks',
  'sleep',
];

export function loadTxnCases(folder: string): TxnCaseList {
  const read = (file: string): unknown => JSON.parse(readFileSync(join(folder, file), 'utf8'));
  const files = readdirSync(folder).filter((file) => file.endsWith('.json') && file !== 'matrix.json');
  const cases = files.sort().flatMap((file) => read(file) as TxnCase[]);
  return {
    rules: rulesOf(cases, (name) => !isRawRule(name)),
    matrix: read('matrix.json') as TxnCaseList['matrix'],
    cases,
  };
}

/** Every key that a case names, without duplicates. */
export function keysOf({ steps }: TxnCase, prefix: string): Buffer[] {
  const keys = new Map<string, Buffer>();
  const visit = (json: unknown, field: string): void => {
    if (Array.isArray(json)) {
      for (const item of json) visit(item, field);
    } else if (field === 'key' || field === 'keys' || field === 'locks') {
      const isText = typeof json === 'string' || ['hex', 'repeat', 'fill'].some((form) => form in (json as object));
      if (isText) keys.set(JSON.stringify(json), keyBytes(json as Text, prefix));
    } else if (typeof json === 'object' && json !== null) {
      for (const [name, value] of Object.entries(json)) visit(value, name);
    }
  };
  visit(steps, '');
  return [...keys.values()];
}

/** Whether the case requires the client under test to send single commands. */
export function sendsCommands({ steps }: TxnCase): boolean {
  return steps.some(({ op, by }) => by === undefined && (op === 'command' || op === 'locate'));
}

/**
 * Validates the list. It reports duplicate ids, bad citations, unknown features, cases and `command` steps without an expectation, and
 * matrix cells that no case covers.
 */
export function txnListProblems({ rules, matrix, cases }: TxnCaseList): string[] {
  const problems: string[] = [];
  const cited = new Set<string>();
  const ids = new Set<string>();
  const covered = new Set<string>();
  for (const { id, rules: citations, steps, covers = [], needs = [] } of cases) {
    if (ids.has(id)) problems.push(`${id}: used twice`);
    ids.add(id);
    if (citations.length === 0) problems.push(`${id}: cites no rule`);
    for (const rule of citations) {
      cited.add(rule);
      if (!Object.hasOwn(rules, rule)) problems.push(`${id}: unknown rule ${rule}`);
    }
    for (const [command, situation] of covers) {
      covered.add(`${command}, ${situation}`);
      if (matrix[command]?.[situation] !== null) problems.push(`${id}: ${command}, ${situation} is not in the matrix`);
    }
    const features: readonly string[] = [...needs, ...steps.flatMap((step) => step.needs ?? [])];
    for (const feature of features) if (!isReleaseFeature(feature)) problems.push(`${id}: unknown feature ${feature}`);
    if (!steps.some(({ expect }) => expect !== undefined)) problems.push(`${id}: expects nothing`);
    for (const step of steps)
      if (
        step.op === 'command' &&
        step.later === undefined &&
        step.expect?.reply === undefined &&
        step.expect?.error === undefined
      )
        problems.push(`${id}: a ${step.command} expects nothing`);
  }
  for (const rule of Object.keys(rules)) if (!cited.has(rule)) problems.push(`rule ${rule}: no case cites it`);
  for (const [command, situations] of Object.entries(matrix))
    for (const [situation, reason] of Object.entries(situations))
      if (reason === null && !covered.has(`${command}, ${situation}`))
        problems.push(`no case covers ${command}, ${situation}`);
  return problems;
}
