// Reads the files in `deploy/` as systemd and the kubelet would, to find what they pass to a server.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { peersFolder } from '../../runner/toolchains.js';

/** The absolute path of `deploy/`. */
export const deployFolder = join(peersFolder, '../../deploy');

/** The commands that have deployment files. */
export const serverNames = ['etcd-raft', 'etcd-tikv'] as const;
/** One of `serverNames`. */
export type ServerName = (typeof serverNames)[number];

/** Environment variables. */
export type Environment = Readonly<Record<string, string>>;

/** An HTTP probe of the kubelet. */
export interface Probe {
  readonly port: number;
  readonly path: string;
  readonly timeoutMs: number;
}

/** A cluster as a unit or a manifest describes it. */
export interface Deployment {
  readonly server: ServerName;
  readonly members: readonly { readonly host: string; readonly env: Environment }[];
  readonly args: readonly string[];
  /** The folder with `tls.crt`, `tls.key` and `ca.crt`. */
  readonly tlsFolder: string;
  /** The only folders that the server may write to. */
  readonly writable: readonly string[];
  readonly probes?: Readonly<Record<'startup' | 'liveness' | 'readiness', Probe>>;
}

/** Reads a file by its path in `deploy/`. */
export function readDeployFile(path: string): string {
  return readFileSync(join(deployFolder, path), 'utf8');
}

/**
 * Three machines with the unit, and the environment file edited as its comments ask.
 * @param pd The value of `ETCD_PD`. `undefined` deletes its line.
 */
export function unitDeployment(server: ServerName, pd: string | undefined): Deployment {
  const unit = assignments(readDeployFile(`systemd/${server}.service`));
  const valuesOf = (setting: string): string[] => unit.flatMap(([name, value]) => (name === setting ? [value] : []));
  assert.deepEqual(valuesOf('EnvironmentFile'), [`/etc/${server}/${server}.env`]);
  const [program, ...args] = valuesOf('ExecStart').join().split(' ');
  assert.ok(program?.endsWith(`/${server}`), `ExecStart runs ${program}`);
  const members = [1, 2, 3].map((number) => {
    const host = `10.0.0.${number}`;
    const edited = readDeployFile(`systemd/${server}.env`)
      .replace(/^ETCD_NAME=.*/m, `ETCD_NAME=s${number}`)
      .replaceAll(/(?<=ADVERTISE_\w+=https:\/\/)[\d.]+/g, host)
      .replace(/^ETCD_PD=.*/m, pd === undefined ? '' : `ETCD_PD=${pd}`);
    return { host, env: Object.fromEntries(assignments([...valuesOf('Environment'), edited].join('\n'))) };
  });
  const writable = [
    ...valuesOf('StateDirectory').map((name) => `/var/lib/${name}`),
    ...(valuesOf('PrivateTmp').includes('yes') ? ['/tmp', '/var/tmp'] : []),
  ];
  return { server, members, args, tlsFolder: `/etc/${server}/tls`, writable };
}

function assignments(text: string): [string, string][] {
  return Array.from(text.matchAll(/^(\w+)=(.*)$/gm), ([, name, value]) => [name!, value!]);
}

/** The fields of a Kubernetes object that the checks read. */
export interface KubeObject<Spec = unknown> {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly spec: Spec;
}

interface StatefulSetSpec {
  readonly replicas: number;
  readonly serviceName: string;
  readonly volumeClaimTemplates?: readonly { readonly metadata: { readonly name: string } }[];
  readonly template: {
    readonly metadata: { readonly labels: Readonly<Record<string, string>> };
    readonly spec: { readonly containers: readonly [Container]; readonly volumes: readonly object[] };
  };
}

interface Container extends Readonly<Record<`${'startup' | 'liveness' | 'readiness'}Probe`, ContainerProbe>> {
  readonly args?: readonly string[];
  readonly env: readonly Variable[];
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[];
  readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string; readonly readOnly?: boolean }[];
}

interface ContainerProbe {
  readonly httpGet: { readonly port: string; readonly path: string };
  readonly timeoutSeconds: number;
}

interface Variable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: { readonly fieldRef?: { readonly fieldPath: string }; readonly configMapKeyRef?: object };
}

/** The objects of a server's manifest. */
export function readManifest(server: ServerName): KubeObject[] {
  return parseAllDocuments(readDeployFile(`kubernetes/${server}.yaml`)).map((one) => one.toJS() as KubeObject);
}

/** The StatefulSet of a server's manifest. */
export function readStatefulSet(server: ServerName): KubeObject<StatefulSetSpec> {
  return readManifest(server).find(({ kind }) => kind === 'StatefulSet') as KubeObject<StatefulSetSpec>;
}

/**
 * The pods of the manifest.
 * @param pd The value of the key `pd` in the operator's ConfigMap.
 */
export function manifestDeployment(server: ServerName, pd: string): Deployment {
  const namespace = 'platform';
  const { metadata, spec } = readStatefulSet(server);
  const [container] = spec.template.spec.containers;
  const members = Array.from({ length: spec.replicas }, (_, ordinal) => {
    const pod = `${metadata.name}-${ordinal}`;
    const fields: Environment = { 'metadata.name': pod, 'metadata.namespace': namespace };
    const env: Record<string, string> = {};
    for (const { name, value, valueFrom } of container.env) {
      if (value !== undefined) {
        // Only earlier variables are expanded.
        env[name] = value.replaceAll(/\$\((\w+)\)/g, (reference, earlier: string) => env[earlier] ?? reference);
      } else if (valueFrom?.fieldRef !== undefined) {
        env[name] = fields[valueFrom.fieldRef.fieldPath]!;
      } else {
        // The reference must not be `optional`, or the kubelet would start the pod without the key.
        assert.deepEqual(valueFrom, { configMapKeyRef: { name: server, key: 'pd' } });
        env[name] = pd;
      }
    }
    return { host: `${pod}.${spec.serviceName}.${namespace}.svc`, env };
  });
  const probeOf = ({ httpGet, timeoutSeconds }: ContainerProbe): Probe => ({
    port: container.ports.find(({ name }) => name === httpGet.port)!.containerPort,
    path: httpGet.path,
    timeoutMs: timeoutSeconds * 1000,
  });
  return {
    server,
    members,
    args: container.args ?? [],
    tlsFolder: container.volumeMounts.find(({ name }) => name === 'tls')!.mountPath,
    writable: container.volumeMounts.flatMap(({ mountPath, readOnly }) => (readOnly === true ? [] : [mountPath])),
    probes: {
      startup: probeOf(container.startupProbe),
      liveness: probeOf(container.livenessProbe),
      readiness: probeOf(container.readinessProbe),
    },
  };
}
