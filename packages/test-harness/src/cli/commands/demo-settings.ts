import type { z } from 'zod';
import { parseAddresses, parseClusterTarget } from '../../config/cluster-target.js';
import type { ClusterTarget } from '../../config/cluster-target.js';
import { duration, inGroup, integer, oneOf, pickSettings, text, textParsedBy } from '../../config/setting.js';
import { dayMs, outputSettings, serverSettings, workloadSettings } from '../../config/settings.js';
import { demoOptionsSchema } from '../../run/options.js';
import { defaultWorkloadNames, workloadNames } from '../../run/registry.js';

const defaults = demoOptionsSchema.parse({});

/** A flag for an integer option, with the bounds of the library's schema. */
function integerOption({ unwrap }: { readonly unwrap: () => z.ZodNumber }): z.ZodType<number> {
  const { minValue, maxValue } = unwrap();
  return integer(minValue!, maxValue!);
}

const { shape } = demoOptionsSchema;

const clusterTarget = textParsedBy((value): ClusterTarget => {
  const target = parseClusterTarget(value);
  if (target === undefined)
    throw new TypeError('the demo runs on tikv://pd1,pd2 or etcd://host:port; for a SQL server, see "workload --help"');
  return target;
});

/** `all`, or comma-separated names. The letters A to F can be combined, unless they spell a name such as `feed`. */
const workloadList = textParsedBy((value): string[] =>
  value === 'all'
    ? [...workloadNames]
    : value
        .split(',')
        .flatMap((name) =>
          /^[a-f]+$/i.test(name) && !workloadNames.includes(name) ? name.toUpperCase().split('') : [name.trim()],
        ),
);

/**
 * The flags of `demo`. Its target and login flags have no environment variables, so that TIDB_URL cannot redirect the
 * demo to a real server.
 */
export const demoSettings = {
  ...inGroup('Workloads', {
    'demo.workloads': {
      flag: '--workloads <names>',
      about: `Workloads to run: all, or a comma-separated list of ${workloadNames.join(', ')}. Letters can be combined, as in AF`,
      defaultText: defaultWorkloadNames.join(','),
      schema: workloadList,
    },
    'demo.mode': {
      flag: '--mode <mode>',
      about: 'Key space to use: raw, txn or both. API version 1 cannot hold both in one cluster',
      defaultText: 'both, or raw with API version 1 or --data',
      schema: oneOf('raw', 'txn', 'both'),
    },
    'demo.data': {
      flag: '--data <file>',
      about:
        'Load and read your own records instead of running the workloads: lines of {"key":"…","value":"…"} (.jsonl), or two columns (.csv, .tsv)',
      schema: text,
    },
    'demo.duration': {
      flag: '--duration <time>',
      about: 'Duration of each workload, such as 500ms, 30s or 2m',
      defaultText: '5s, or less so that the demo fits in a minute',
      schema: duration(100, dayMs),
    },
    'demo.operations': {
      flag: '--operations <n>',
      about: 'Stop each workload after n operations. Can be combined with --duration',
      schema: integerOption(shape.operations),
    },
    'demo.concurrency': {
      flag: '--concurrency <n>',
      about: 'Calls in flight at a time',
      schema: integerOption(shape.concurrency),
      fallback: defaults.concurrency,
    },
    'demo.records': {
      flag: '--records <n>',
      about: 'Records to load before each of the YCSB workloads A to F',
      schema: integerOption(shape.records),
      fallback: defaults.records,
    },
    'demo.valueSize': {
      flag: '--value-size <bytes>',
      about: 'Size of each value',
      schema: integerOption(shape.valueBytes),
      fallback: defaults.valueBytes,
    },
    'demo.accounts': {
      flag: '--accounts <n>',
      about: 'Accounts in the bank workload',
      schema: integerOption(shape.accounts),
      fallback: defaults.accounts,
    },
    'demo.seed': {
      flag: '--seed <n>',
      about: 'Seed for keys, operations and faults',
      schema: integerOption(shape.seed),
      fallback: defaults.seed,
    },
    'demo.timeout': {
      flag: '--timeout <time>',
      about: 'Deadline of one call, including its retries',
      schema: duration(100, 600_000),
      fallback: `${defaults.callTimeoutMs / 1000}s`,
    },
    'demo.maxHistory': {
      flag: '--max-history <n>',
      about: 'Attempts to keep per workload for the checkers. Beyond this limit, only part of the history is checked',
      schema: integerOption(shape.maxHistory),
      fallback: defaults.maxHistory,
    },
  }),
  'workload.faults': workloadSettings['workload.faults'],
  'workload.start': workloadSettings['workload.start'],
  ...inGroup('Cluster', {
    target: {
      flag: '--target <url>',
      about:
        'Cluster to run on: tikv or etcd for an embedded one, tikv://pd1,pd2 or etcd://user@host:port for a real one. On a real cluster, the demo uses a random key prefix and deletes it afterwards',
      defaultText: 'tikv',
      schema: clusterTarget,
    },
    'demo.pd': {
      flag: '--pd <addresses>',
      about: 'PD addresses of a real TiKV cluster. Short for --target tikv://ADDRESSES',
      schema: textParsedBy(parseAddresses),
    },
    'demo.stores': {
      flag: '--stores <n>',
      about: 'TiKV stores or etcd members in the embedded cluster',
      schema: integerOption(shape.stores),
      fallback: defaults.stores,
    },
    'demo.regions': {
      flag: '--regions <n>',
      about: 'Initial regions in the embedded TiKV cluster',
      schema: integerOption(shape.regions),
      fallback: defaults.regions,
    },
    'workload.apiVersion': {
      ...workloadSettings['workload.apiVersion'],
      defaultText: 'detected on a running cluster, 1 with --start, otherwise the one that the mode needs',
    },
    'workload.keyspace': workloadSettings['workload.keyspace'],
    'server.user': {
      flag: '-u, --user <name>',
      about: 'User name for an etcd cluster with authentication',
      schema: text,
    },
    'server.password': { ...serverSettings['server.password'], variable: undefined },
    'server.passwordFile': { ...serverSettings['server.passwordFile'], variable: undefined },
  }),
  ...pickSettings(serverSettings, 'server.ca', 'server.cert', 'server.key'),
  'output.json': outputSettings['output.json'],
  'output.report': {
    ...outputSettings['output.report'],
    about: 'Write the HTML report to this file',
    defaultText: 'reports/main-job-TIMESTAMP.html',
  },
} as const;
