import type { ClusterTarget } from '../../config/cluster-target.js';
import type { ResolvedConfig } from '../../config/resolve-config.js';
import { pickSettings } from '../../config/setting.js';
import { workloadSettings } from '../../config/settings.js';
import type { serverSettings } from '../../config/settings.js';
import { demoOptionsSchema } from '../../run/options.js';
import type { DemoInput, DemoOptions } from '../../run/options.js';
import { UsageError } from '../usage-error.js';
import { assertReadable } from './read-files.js';

/** The settings with which `run` and `workload` connect to TiKV or etcd. */
export const clusterAccessSettings = pickSettings(
  workloadSettings,
  'workload.ca',
  'workload.cert',
  'workload.key',
  'workload.mode',
  'workload.apiVersion',
  'workload.keyspace',
);

/** Reasons for rejecting the TiKV flags on a SQL server. */
export const tikvOnlyFlags = {
  'workload.mode': 'applies only to TiKV and etcd',
  'workload.apiVersion': 'applies only to TiKV',
  'workload.keyspace': 'applies only to TiKV',
} as const;

/** The options that locate a cluster and connect to it. Throws UsageError. */
export function clusterAccess(
  target: ClusterTarget,
  { values, written }: ResolvedConfig<typeof serverSettings & typeof clusterAccessSettings>,
): DemoInput {
  const pem = (name: 'ca' | 'cert' | 'key'): string | undefined => {
    const general = values[`server.${name}`];
    const file = written.get(`server.${name}`)?.source === 'flag' ? general : (values[`workload.${name}`] ?? general);
    return assertReadable(`--${name}`, file);
  };
  return {
    ...clusterAddresses(target),
    apiVersion: apiVersionFrom(values['workload.apiVersion']),
    keyspace: values['workload.keyspace'],
    ca: pem('ca'),
    cert: pem('cert'),
    key: pem('key'),
  };
}

export function clusterAddresses({ kind, addresses }: ClusterTarget): Pick<DemoInput, 'pd' | 'etcd'> {
  return kind === 'etcd' ? { etcd: [...(addresses ?? [])] } : { pd: addresses && [...addresses] };
}

export function apiVersionFrom(flag: '1' | '2' | undefined): 1 | 2 | undefined {
  return flag && (flag === '2' ? 2 : 1);
}

/** Validates the options and applies their defaults. Throws UsageError with a line for each invalid flag. */
export function resolveClusterOptions(input: DemoInput): DemoOptions {
  const parsed = demoOptionsSchema.safeParse(
    Object.fromEntries(Object.entries(input).filter(([, value]) => value !== undefined)),
  );
  if (parsed.success) return parsed.data;
  throw new UsageError(
    parsed.error.issues.map(({ path, message }) => `${flagOf(String(path[0]))}: ${message}`).join('\n'),
  );
}

const irregularFlags: Readonly<Record<string, string>> = {
  durationMs: '--duration',
  valueBytes: '--value-size',
  etcd: '--target',
  callTimeoutMs: '--timeout',
};

function flagOf(option: string): string {
  return irregularFlags[option] ?? `--${option.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
