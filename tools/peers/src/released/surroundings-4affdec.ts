import type { Surroundings } from './readme-programs.js';

const cluster = (options = ''): string => `
import { createEmbeddedCluster as createCluster } from '@tikv-client/embedded-tikv';
const aCluster = await createCluster({ ${options} });
const pdAddress = aCluster.pdEndpoints[0];
const storeAddress = aCluster.stores[0].address;`;
const stop = 'await aCluster.close();';

const withClient = (more = ''): Surroundings => ({
  before: `${cluster()}
import { createTikvClient as connect } from 'tikv-client';
const client = await connect({ pd: [pdAddress] });
${more}`,
  after: `await client.close();\n${stop}`,
});

const placementDriver = `${cluster()}
import { createPdClient as connectToPd } from '@tikv-client/pd-client';
const pd = await connectToPd({ endpoints: [pdAddress] });`;

const requestParts = `${placementDriver}
import { createRegionCache } from '@tikv-client/region-cache';
import { createStoreRpc } from '@tikv-client/rpc';
import { silentLogger as logger, systemClock as clock, systemRandom as random } from '@tikv-client/runtime';
const rpc = createStoreRpc();`;
const closeRequestParts = `rpc.close();\ncache.close();\npd.close();\n${stop}`;

/** For a program that sends one request to a store and prints the outcome from a callback. */
export const withStore: Surroundings = {
  before: `${cluster()}
const printed = new Promise((resolve) => (console.log = resolve));`,
  after: `const outcome = await printed;\n${stop}\nif (outcome instanceof Error) throw outcome;`,
};

/** Pages whose blocks are separate programs, although only the first has imports. */
export const pagesOfSeparateBlocks = [
  'packages/checkers/README.md',
  'packages/region-request/README.md',
  'packages/tikv-client/README.md',
];

/**
 * The setup and teardown code for the README programs of release 0.1. That release did not run its README programs, so
 * it has no such table.
 */
export const surroundings: Readonly<Record<string, Surroundings>> = {
  'packages/checkers/README.md 1': {
    before: "import { systemClock as clock } from '@tikv-client/runtime';",
  },
  'packages/checkers/README.md 2': {
    before: `
import { checkListAppend, TransactionRecorder } from '@tikv-client/checkers';
const recorder = new TransactionRecorder({ time: () => 0 });`,
  },
  'packages/engine/README.md 2': {
    before:
      "declare function createMyEngine(options: { families: string[] }): import('@tikv-client/engine').OrderedEngine;",
    notRun: 'it is part of the tests of a custom engine',
  },
  'packages/errors/README.md 1': withClient(),
  'packages/latch/README.md 1': {
    before: `
const [startTs, commitTs, keyA, keyB] = [1n, 2n, Uint8Array.of(1), Uint8Array.of(2)];
const { signal } = new AbortController();`,
  },
  'packages/pd-client/README.md 1': { before: cluster(), after: stop },
  'packages/rawkv/README.md 1': withClient(),
  'packages/region-cache/README.md 1': {
    before: `${placementDriver}\nconst pdClient = pd;`,
    after: `pd.close();\n${stop}`,
  },
  'packages/region-request/README.md 1': {
    before: `${requestParts}\nconst cache = createRegionCache({}, { loader: pd, clock, random, logger });`,
    after: closeRequestParts,
  },
  'packages/region-request/README.md 2': {
    before: `${requestParts}
import { createKeyspaceCodec } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import { codecLoader, createRegionRequester, createRequestCodec } from '@tikv-client/region-request';`,
    after: closeRequestParts,
  },
  'packages/rpc/README.md 1': withStore,
  'packages/simulator/README.md 1': {
    before: `
import type { World } from '@tikv-client/simulator';
const perform = async (_action: string): Promise<void> => {};
const workload = async (_world: World): Promise<void> => {};`,
    after: 'if (!result.ok) throw result.error;',
  },
  'packages/tikv-client/README.md 1': { before: cluster(), after: stop },
  'packages/tikv-client/README.md 2': {
    before: `${cluster('apiVersion: 2')}
import { createTikvClient } from 'tikv-client';
await fetch('http://' + pdAddress + '/pd/api/v2/keyspaces', { method: 'POST', body: JSON.stringify({ name: 'shop' }) });`,
    after: stop,
  },
  'packages/transport/README.md 1': {
    before: 'const printed = new Promise((resolve) => (console.log = resolve));',
    after: "if ((await printed) !== 'hello') throw new Error('the server did not echo the request');",
  },
  'packages/txnkv/README.md 1': withClient(`
const text = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString();`),
};
