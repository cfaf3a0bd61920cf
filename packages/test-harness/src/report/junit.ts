import type { TestChange, TestResult } from '@tikv-client/sql-test';
import xml from 'xmlbuilder';
import type { XMLElement } from 'xmlbuilder';
import type { TestRunResult } from '../run/tests/run-result.js';
import { changeLines } from './comparison.js';
import { orderLines } from './orders.js';
import { printable } from './printable.js';
import { sourceLines, statementsBeforeFailure } from './failure-trace.js';

interface Case {
  readonly test: TestResult;
  /** The element that marks a case which did not pass. */
  readonly mark:
    | {
        readonly name: 'skipped' | 'failure' | 'error';
        readonly attributes: Attributes;
        readonly text?: string | undefined;
      }
    | undefined;
}

type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Renders a run as JUnit XML, with one test case for each time that a test ran, and one if the run was stopped. */
export function renderJunit(run: TestRunResult): string {
  const changes = new Map(run.comparison?.changes.map((change) => [change.id, change]));
  const cases: Case[] = run.tests.map((test) => ({ test, mark: markOf(test, changes.get(test.id)) }));
  if (run.failure !== undefined || run.interrupted) cases.push(stoppedCase(run));
  const root = xml.create('testsuites', { encoding: 'UTF-8' }).att(countsOf(cases));
  const timestamp = new Date(run.startedAt).toISOString().slice(0, 19);
  for (const name of new Set(cases.map(({ test }) => test.suite))) {
    const own = cases.filter(({ test }) => test.suite === name);
    const suite = add(root, 'testsuite', { name, timestamp, ...countsOf(own) });
    const properties = add(suite, 'properties', {});
    for (const [key, value] of Object.entries({ server: run.server, seed: run.seed, again: run.replay }))
      add(properties, 'property', { name: key, value });
    for (const one of own) addCase(suite, one);
  }
  return root.end({ pretty: true });
}

/** JUnit has no verdict for a whole run. Without this case, CI would show a stopped run as passed. */
function stoppedCase({ failure, seed, startedAt }: TestRunResult): Case {
  const [type, message] = failure === undefined ? ['interrupted', 'the run was interrupted'] : ['error', failure];
  return {
    test: {
      id: 'harness/run',
      suite: 'harness',
      title: 'the run completes',
      tags: [],
      outcome: 'failed',
      seed: String(seed),
      startedAt,
      durationMs: 0,
      assertions: 0,
      steps: [],
      statements: [],
      statementsLeftOut: 0,
      notes: [],
    },
    mark: { name: 'error', attributes: { message, type } },
  };
}

function markOf({ outcome, failure, reason = '' }: TestResult, change: TestChange | undefined): Case['mark'] {
  if (outcome === 'skipped') return { name: 'skipped', attributes: {} };
  if (failure?.kind === 'assertion') {
    const { message, kind, expected, actual = 'nothing' } = failure;
    const text = expected === undefined ? undefined : `expected: ${expected}\nactual:   ${actual}`;
    return { name: 'failure', attributes: { message, type: kind }, text };
  }
  if (outcome === 'failed')
    return { name: 'error', attributes: { message: reason, type: failure?.kind ?? 'error' }, text: failure?.stack };
  return change && { name: 'failure', attributes: { message: changeLines(change, true).join('\n'), type: 'changed' } };
}

function countsOf(cases: readonly Case[]): Attributes {
  const count = (name: string): number => cases.filter(({ mark }) => mark?.name === name).length;
  return { tests: cases.length, failures: count('failure'), errors: count('error'), skipped: count('skipped') };
}

function addCase(suite: XMLElement, { test, mark }: Case): void {
  const { failure, warnings = [], cleanupFailures = [] } = test;
  const element = add(suite, 'testcase', {
    classname: test.suite,
    name: `${test.id} ${test.title}`,
    time: Math.round(test.durationMs) / 1000,
    file: failure?.source?.file ?? failure?.place?.replace(/:\d+$/, ''),
  });
  if (mark !== undefined) add(element, mark.name, mark.attributes, mark.text);
  const output = [
    ...(test.outcome === 'skipped' ? [`skipped: ${test.reason ?? ''}`] : []),
    ...test.notes,
    ...orderLines(test),
    ...warnings.map((warning) => `warning: ${warning}`),
    // Include the failure's source line and statements, because in CI this report may be the only output available.
    ...sourceLines(failure),
    ...(test.outcome === 'failed' ? statementsBeforeFailure(test) : []),
    ...(test.output === undefined ? [] : [test.output]),
  ];
  if (output.length > 0) add(element, 'system-out', {}, output.join('\n'));
  if (cleanupFailures.length > 0)
    add(element, 'system-err', {}, cleanupFailures.map((one) => `clean-up failed: ${one}`).join('\n'));
}

/** The library escapes markup. XML has no escape for control characters, so those are spelled out. */
function add(parent: XMLElement, name: string, attributes: Attributes, text?: string): XMLElement {
  const element = parent.ele(name);
  for (const [key, value] of Object.entries(attributes))
    if (value !== undefined) element.att(key, printable(String(value)));
  if (text === undefined) return element;
  // CDATA keeps SQL readable in the file, but cannot contain its own terminator.
  return text.includes(']]>') ? element.txt(printable(text)) : element.cdata(printable(text));
}
