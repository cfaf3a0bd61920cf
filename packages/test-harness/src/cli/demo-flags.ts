import { accessSync, constants } from 'node:fs';
import { Command, Option } from 'commander';
import type { z } from 'zod';
import { parseAddresses, parseClusterTarget } from '../config/cluster-target.js';
import type { ClusterTarget, EtcdLogin } from '../config/cluster-target.js';
import { logSettings } from '../config/settings.js';
import { hasKnownFormat } from '../data/key-values/read-key-values.js';
import { demoOptionsSchema, isReal } from '../run/options.js';
import type { DemoOptions } from '../run/options.js';
import { usualNames, workloadNames } from '../run/registry.js';
import { selectWorkloads } from '../run/selection.js';
import { usualFaults } from '../run/schedule.js';
import { realFaultNames } from '../target/trouble/real-faults.js';
import { demoLogin } from './demo-login.js';
import { parseFaults } from './fault-names.js';

/** The main job is asked for. */
export interface DemoRequest {
  readonly kind: 'demo';
  readonly options: DemoOptions;
  /** Who asks an etcd with authentication; no option, as those are written into reports. */
  readonly login?: EtcdLogin | undefined;
  readonly json: string | undefined;
  readonly report: string | undefined;
  /** What was said of a log, by the keys of its settings. */
  readonly log: Readonly<Record<string, string>>;
}

/** Help, or a bad flag: print and leave. */
export interface ExitRequest {
  readonly kind: 'exit';
  readonly code: 0 | 2;
  readonly text: string;
}

/** The log's settings by their keys, with the names that commander gives to their flags. */
const logFlags = Object.entries(logSettings).map(([key, row]) => [key, new Option(row.flag).attributeName()] as const);

/** The command with its flags; calls back with those that were given. */
export function buildDemo(chosen: (flags: Record<string, string>) => void): Command {
  const command = new Command('demo')
    .description(
      'the main job: workloads on raw keys and of transactions, on an embedded cluster while it is hurt, or on a real cluster inside a prefix of its own',
    )
    .option(
      '--mode <mode>',
      'raw, txn or both (default: both; raw with --pd under API version 1, where the two must not meet in one cluster)',
    )
    .option('--workloads <names>', `all, or some of ${workloadNames.join(',')} (default: ${usualNames.join(',')})`)
    .option(
      '--data <file>',
      'loads a file of keys and values and reads them: JSON lines {"key":"…","value":"…"} (.jsonl), or two columns (.csv, .tsv)',
    )
    .option('--records <n>', 'records loaded before each of the workloads A to F (default: 1000)')
    .option('--duration <time>', 'length of each workload: 500ms, 30s, 2m (default: what a minute in all has time for)')
    .option('--operations <n>', 'calls of each workload, instead of or beside --duration')
    .option('--value-size <bytes>', 'bytes of a value, at least 16 (default: 100)')
    .option('--concurrency <n>', 'calls under way at the same time (default: 64)')
    .option('--accounts <n>', 'accounts of the bank (default: 200)')
    .option('--seed <n>', 'seed of keys, operations and faults (default: 1)')
    .option(
      '--faults <names>',
      `none, all, or names; on an embedded cluster those of its catalogue (default: ${usualFaults.join(',')}), on a real one ${realFaultNames(true).join(', ')} (default: none)`,
    )
    .option('--stores <n>', 'stores of the embedded cluster (default: 3)')
    .option('--regions <n>', 'regions the embedded cluster begins with (default: 4)')
    .option(
      '--max-history <n>',
      'attempts kept for the checkers per workload; beyond it a random part of the keys is judged (default: 1500000)',
    )
    .option('--timeout <time>', 'whole time of one call (default: 15s)')
    .option('--json <file>', 'writes the figures')
    .option('--report <file>', 'where the HTML report goes (default: below ./reports)')
    .option(
      '--target <url>',
      'tikv://pd1,pd2 or etcd://user:password@host:port: a real cluster; runs in a random prefix, cleaned up afterwards. etcd alone: embedded members (default: tikv, an embedded cluster)',
    )
    .option('--pd <addresses>', 'short for --target tikv://…')
    .option('-u, --user <name>', 'who asks an etcd with authentication')
    .option('--password <password>', 'of this user; other users of this machine can see it in the list of processes')
    .option('--password-file <file>', 'file with the password in its first line')
    .option('--ca <file>', 'PEM of the authority of a real cluster that speaks TLS')
    .option('--cert <file>', 'PEM of the certificate that this cluster wants of its clients')
    .option('--key <file>', 'PEM of its private key')
    .option('--start <command>', 'starts the real server, ends it afterwards, and may kill or pause it meanwhile')
    .option('--api-version <n>', 'API version of the cluster, 1 or 2 (default: 1 with --pd, else what the mode needs)')
    .option('--keyspace <name>', 'with --pd and API version 2: keyspace to work in (default: DEFAULT)')
    .addHelpText(
      'after',
      `\nExamples:
  tikv-harness demo --mode txn --workloads bank,A --duration 30s --faults stop-store,split
  tikv-harness demo --target tikv://10.0.0.1:2379 --api-version 2
  tikv-harness demo --target etcd://127.0.0.1:2379 --start 'etcd --data-dir /tmp/etcd' --faults kill-server,lost-answers
  tikv-harness demo --target etcd://10.0.0.1:2379 --user root --password-file secret.txt
  tikv-harness demo --data records.jsonl --log-file demo.log`,
    )
    .action(chosen);
  for (const { flag, about } of Object.values(logSettings)) command.option(flag, about);
  return command;
}

const flagsOf: Readonly<Record<string, string>> = {
  mode: '--mode',
  apiVersion: '--api-version',
  keyspace: '--keyspace',
  accounts: '--accounts',
  workloads: '--workloads',
  records: '--records',
  durationMs: '--duration',
  operations: '--operations',
  valueBytes: '--value-size',
  concurrency: '--concurrency',
  seed: '--seed',
  faults: '--faults',
  pd: '--pd',
  etcd: '--target',
  ca: '--ca',
  cert: '--cert',
  key: '--key',
  start: '--start',
  stores: '--stores',
  regions: '--regions',
  maxHistory: '--max-history',
  callTimeoutMs: '--timeout',
};

function dataFile(file: string): string {
  if (!hasKnownFormat(file)) throw new TypeError(`${file} must end in .jsonl, .csv or .tsv`);
  return readable(file);
}

/** Throws TypeError where nobody could read it. */
export function readable(file: string): string {
  try {
    accessSync(file, constants.R_OK);
  } catch (error) {
    throw new TypeError(`${file} cannot be read (${(error as NodeJS.ErrnoException).code})`, { cause: error });
  }
  return file;
}

/** `all`, or names with commas between them; letters may stand together. */
function parseWorkloads(text: string): readonly string[] {
  if (text === 'all') return workloadNames;
  return text.split(',').flatMap((name) => (/^[a-f]+$/i.test(name) ? name.toUpperCase().split('') : [name.trim()]));
}

/** Checks flags, all at once. */
export async function demoRequest(flags: Record<string, string>): Promise<DemoRequest | ExitRequest> {
  const problems: string[] = [];
  const read = <T>(name: string, parse: (text: string) => T): T | undefined => {
    const text = flags[name];
    if (text === undefined) return undefined;
    try {
      return parse(text);
    } catch (error) {
      problems.push(`${flagFor(name)}: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    }
  };
  const target = read('target', clusterOf);
  if (target !== undefined && flags['pd'] !== undefined) problems.push('--pd: --target names a cluster already');
  const input = {
    mode: flags['mode'],
    apiVersion: read('apiVersion', integer),
    keyspace: flags['keyspace'],
    accounts: read('accounts', integer),
    data: read('data', dataFile),
    workloads: read('workloads', parseWorkloads),
    records: read('records', integer),
    durationMs: read('duration', duration),
    operations: read('operations', integer),
    valueBytes: read('valueSize', integer),
    concurrency: read('concurrency', integer),
    seed: read('seed', integer),
    faults: await faultsOf(flags, target).catch((error: Error) => {
      problems.push(`--faults: ${error.message}`);
      return undefined;
    }),
    ca: read('ca', readable),
    cert: read('cert', readable),
    key: read('key', readable),
    start: flags['start'],
    pd: read('pd', parseAddresses) ?? (target?.kind === 'tikv' ? target.addresses : undefined),
    etcd: target?.kind === 'etcd' ? (target.addresses ?? []) : undefined,
    stores: read('stores', integer),
    regions: read('regions', integer),
    maxHistory: read('maxHistory', integer),
    callTimeoutMs: read('timeout', duration),
  };
  const parsed = demoOptionsSchema.safeParse(
    Object.fromEntries(Object.entries(input).filter(([, value]) => value !== undefined)),
  );
  if (!parsed.success) problems.push(...parsed.error.issues.map(describeIssue));
  else problems.push(...unusedFlags(flags, parsed.data));
  let login: EtcdLogin | undefined;
  try {
    login = demoLogin(flags, target);
  } catch (error) {
    problems.push((error as Error).message);
  }
  if (problems.length > 0 || !parsed.success) {
    return { kind: 'exit', code: 2, text: `${problems.join('\n')}\nsee: tikv-harness demo --help\n` };
  }
  const { json, report } = flags;
  return { kind: 'demo', options: parsed.data, ...(login && { login }), json, report, log: logOf(flags) };
}

/** A line for each flag that would change nothing. */
function unusedFlags(flags: Readonly<Record<string, string>>, options: DemoOptions): string[] {
  const names = selectWorkloads(options).map(({ name }) => name);
  const reasons: Readonly<Record<string, string | false>> = {
    stores: isReal(options) && 'is for an embedded cluster',
    regions: (isReal(options) || options.etcd !== undefined) && 'is for an embedded TiKV cluster',
    records: !names.some((name) => /^[A-F]$/.test(name)) && 'is for the workloads A to F, and none of them runs',
    accounts: !names.includes('bank') && 'is for the workload bank, which does not run',
  };
  return Object.entries(reasons).flatMap(([name, why]) =>
    flags[name] === undefined || why === false ? [] : [`${flagFor(name)}: ${why}`],
  );
}

function logOf(flags: Readonly<Record<string, string>>): Record<string, string> {
  const given = logFlags.map(([key, name]) => [key, flags[name]] as const);
  return Object.fromEntries(given.filter((pair): pair is [string, string] => pair[1] !== undefined));
}

async function faultsOf(
  { faults, pd, start }: Readonly<Record<string, string>>,
  target: ClusterTarget | undefined,
): Promise<readonly string[] | undefined> {
  if (faults === undefined) return undefined;
  const real = pd !== undefined || target?.addresses !== undefined;
  return parseFaults(faults, { system: target?.kind ?? 'tikv', real, started: start !== undefined });
}

/** Names the flag that is wrong. */
export function describeIssue(issue: z.core.$ZodIssue): string {
  const [field] = issue.path;
  return `${flagsOf[String(field)] ?? String(field ?? 'flags')}: ${issue.message}`;
}

/** What `--target` means where workloads of keys and values run. Throws Error. */
function clusterOf(text: string): ClusterTarget {
  const target = parseClusterTarget(text);
  if (target === undefined)
    throw new TypeError(
      'the main job runs on tikv://pd1,pd2 and etcd://host:port; for a server for SQL see workload --help',
    );
  return target;
}

function flagFor(name: string): string {
  return `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

function integer(text: string): number {
  if (!/^\d{1,15}$/.test(text)) throw new TypeError(`"${text}" is not a whole number`);
  return Number(text);
}

const unitsMs: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

function duration(text: string): number {
  const [, number, unit] = /^(\d+(?:\.\d+)?)(ms|s|m|h)$/.exec(text) ?? [];
  const factor = unitsMs[unit ?? ''];
  if (number === undefined || factor === undefined)
    throw new TypeError(`"${text}" is not a time such as 500ms, 30s or 2m`);
  return Number(number) * factor;
}
