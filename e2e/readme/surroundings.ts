/** The code that an example takes for granted. */
interface Surroundings {
  /** Code between the imports and the program. */
  readonly before?: string;
  /** Code after the program. */
  readonly after?: string;
  /** Why the program is only type-checked. */
  readonly notRun?: string;
}

const cluster = (options = ''): string => `
import { createEmbeddedCluster as createCluster } from '@tikv-client/embedded-tikv';
const aCluster = await createCluster({ ${options} });
const pdAddress = aCluster.pdEndpoints[0]!;`;
const stop = 'await aCluster.close();';

const fragment = 'it belongs into a program with parts of its own';

/** The address that examples connect to. It is replaced with the address of a cluster that the test starts. */
export const defaultAddress = "'127.0.0.1:2379'";

/** Returns the surroundings of a program. `directive` is the text of the `<!-- example: … -->` comment before it. */
export function surroundingsOf(name: string, directive: string | undefined, source: string): Surroundings {
  if (directive?.startsWith('not run, ')) return { notRun: directive.slice('not run, '.length) };
  if (directive !== undefined) {
    const named = byDirective[directive];
    if (named === undefined) throw new Error(`${name}: unknown example directive "${directive}"`);
    return named;
  }
  if (!source.includes(defaultAddress)) return {};
  if (connectsToEtcd(source)) return { before: etcdCluster, after: stop };
  return { before: cluster(), after: stop };
}

/** Whether the program expects etcd at the default address, and not PD. */
export function connectsToEtcd(source: string): boolean {
  return /createEtcdClient|new Etcd3/.test(source) && !source.includes('createEtcdFrontEnd');
}

const etcdCluster = `
import { createEtcdCluster as createCluster } from '@tikv-client/etcd-raft';
const aCluster = await createCluster({ members: 1 });
const pdAddress = aCluster.endpoints[0]!;`;

/** Surroundings that a page selects with `<!-- example: NAME -->`. */
const byDirective: Readonly<Record<string, Surroundings>> = {
  client: {
    before: `${cluster()}
import { createTikvClient as connect } from 'tikv-client';
const client = await connect({ pd: [pdAddress] });`,
    after: `await client.close();\n${stop}`,
  },
  'keyspace shop': {
    before: `${cluster("apiVersion: 'v2'")}
await fetch('http://' + pdAddress + '/pd/api/v2/keyspaces', { method: 'POST', body: JSON.stringify({ name: 'shop' }) });`,
    after: stop,
  },
  'custom engine': {
    before:
      "declare function createMyEngine(options: { families: string[] }): import('@tikv-client/engine').OrderedEngine;",
    notRun: fragment,
  },
  'disk engine': {
    before: `
import { createMemoryEngine } from '@tikv-client/engine';
const onDisk = createMemoryEngine();`,
  },
  'scripted node': {
    before: 'declare const node: { perform(name: string, args: unknown, input: string): string };',
    notRun: fragment,
  },
  etcd: {
    before: `${etcdCluster}
import { createEtcdClient as connect } from '@tikv-client/etcd-client';
const etcd = connect({ endpoints: [pdAddress] });`,
    after: `etcd.close();\n${stop}`,
  },
};
