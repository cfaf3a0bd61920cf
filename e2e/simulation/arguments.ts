import { parseArgs } from 'node:util';
import { tikvVersions } from '@tikv-client/embedded-tikv';
import type { TikvVersion } from '@tikv-client/embedded-tikv';
import { scenarios } from './scenarios.js';
import type { ScenarioName, ScenarioRow } from './scenarios.js';

const names = Object.keys(scenarios) as ScenarioName[];

export const usage = `npm run simulate -- [--scenario ${names.join('|')}] [--from N] [--count N] [--bug NAME] [--histories FILE]   run many seeds (default: 100, starting at 0)
npm run simulate -- [--scenario ${names.join('|')}] --seed N [--only FAULT,FAULT] [--bug NAME] [--report FILE]     run one seed and print its trace, or write an HTML timeline
--tikv-version ${tikvVersions.join('|')}   the version of TiKV to imitate (default: main)
${names
  .filter((name) => scenarios[name].bugs.length > 0)
  .map((name) => `bugs put into ${name} on purpose: ${scenarios[name].bugs.join(', ')}`)
  .join('\n')}`;

export interface SimulateArguments {
  readonly scenario: ScenarioName;
  readonly tikvVersion: TikvVersion | undefined;
  readonly bug: string | undefined;
  readonly seeds: readonly number[];
  /** Whether to print one seed's trace, event by event. */
  readonly traced: boolean;
  /** The numbers of the faults to inject, or `undefined` for all. */
  readonly only: readonly number[] | undefined;
  /** The file for the clients' histories, with one line per seed. Only etcd scenarios support it. */
  readonly histories: string | undefined;
  /** The file for one seed's timeline, which replaces its trace. */
  readonly report: string | undefined;
}

/** Parses the command line. Throws a `TypeError` or `RangeError` that describes the problem. */
export function readArguments(args: readonly string[]): SimulateArguments {
  const string = { type: 'string' } as const;
  const { values } = parseArgs({
    args: [...args],
    options: {
      scenario: { ...string, default: 'raw' },
      from: { ...string, default: '0' },
      count: { ...string, default: '100' },
      'tikv-version': string,
      seed: string,
      only: string,
      bug: string,
      histories: string,
      report: string,
    },
  });
  const { bug, histories, report } = values;
  const scenario = names.find((name) => name === values.scenario);
  if (scenario === undefined) throw new RangeError(`there is no scenario ${values.scenario}`);
  const tikvVersion = versionOf(scenario, values['tikv-version']);
  const { bugs }: ScenarioRow = scenarios[scenario];
  if (bug !== undefined && !bugs.includes(bug))
    throw new RangeError(`the scenario ${scenario} has no bug named ${bug}`);
  if (values.seed !== undefined) {
    const faults = values.only === '' ? [] : values.only?.split(',');
    const only = faults?.map((number) => wholeNumber('only', number));
    const seeds = [wholeNumber('seed', values.seed)];
    return { scenario, tikvVersion, bug, seeds, traced: report === undefined, only, histories, report };
  }
  if (report !== undefined) throw new RangeError('--report shows one seed: it needs --seed');
  if (values.only !== undefined) throw new RangeError('--only selects faults of one seed: it needs --seed');
  const from = wholeNumber('from', values.from);
  const seeds = Array.from({ length: wholeNumber('count', values.count) }, (_, at) => from + at);
  return { scenario, tikvVersion, bug, seeds, traced: false, only: undefined, histories, report };
}

function versionOf(scenario: ScenarioName, text: string | undefined): TikvVersion | undefined {
  if (text === undefined) return undefined;
  if (scenario === 'etcd' || scenario === 'etcd-balancer')
    throw new RangeError(`--tikv-version does not apply to the scenario ${scenario}`);
  const version = tikvVersions.find((name) => name === text);
  if (version === undefined)
    throw new RangeError(`--tikv-version must be one of ${tikvVersions.join(', ')}, got ${text}`);
  return version;
}

function wholeNumber(name: string, text: string): number {
  const value = Number(text);
  if (text === '' || !Number.isSafeInteger(value) || value < 0)
    throw new RangeError(`--${name} must be a whole number, got ${text}`);
  return value;
}
