import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import { build } from 'esbuild';
import * as ours from 'tikv-client';
import { expect, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';
import { writes } from './writes.js';

async function handleRequest(call: () => Promise<unknown>): Promise<void> {
  await call();
}

test("the stack of a failed call names the application's function", async () => {
  const simulated = await Simulated.start({ stores: 1, apiVersion: 'v2' });
  const client = await simulated.client({ apiVersion: 'v2', raw: { atomic: true } });
  const { raw, pd } = client;
  const [snapshot, txn] = await simulated.run(Promise.all([client.snapshot(), client.begin({ mode: 'pessimistic' })]));
  const options = { timeoutMs: 100 };
  const expectCaller = async (name: string, call: () => Promise<unknown>): Promise<void> => {
    const { error } = await simulated.timed(() => handleRequest(call));
    expect.soft((error as Error).stack, name).toContain('handleRequest');
  };
  simulated.cluster.partitionStore(1n);
  for (const { name, run } of writes) await expectCaller(name, () => run({ client, keys: ['a1', 'z1'], options }));
  for (const [name, reader] of Object.entries({ raw, snapshot, txn })) {
    await expectCaller(`${name}.get`, () => reader.get('a', options));
    await expectCaller(`${name}.batchGet`, () => reader.batchGet(['a'], options));
    await expectCaller(`${name}.scan`, () => reader.scan({}, options));
    await expectCaller(`${name}.scanIterator`, () => reader.scanIterator({}, options).next());
  }
  await expectCaller('getForUpdate', () => txn.getForUpdate('a', options));
  simulated.cluster.addFault({ method: 'GetAllStores', on: 'request', action: 'drop' });
  await expectCaller('pd.getAllStores', () => pd.getAllStores(options));
});

test('errors match their classes in another copy of the package', async () => {
  const names = Object.keys(ours).filter((name) => name.endsWith('Error'));
  const { outputFiles } = await build({
    stdin: { contents: `export { ${names.join(', ')} } from 'tikv-client';`, resolveDir: import.meta.dirname },
    conditions: process.env['TEST_BUILT_PACKAGES'] === '1' ? [] : ['source'],
    bundle: true,
    platform: 'node',
    write: false,
    logLevel: 'error',
  });
  const copy = { exports: {} };
  compileFunction(outputFiles[0]?.text ?? '', ['module', 'require'])(copy, createRequire(import.meta.url));
  expect(names).toContain('DecodeError');
  for (const name of names) {
    const other = Reflect.get(copy.exports, name) as { readonly prototype: object; readonly codes?: readonly string[] };
    const error: unknown = Object.create(other.prototype, { code: { value: other.codes?.[0] } });
    expect.soft(error instanceof Reflect.get(ours, name), name).toBe(true);
    expect.soft(error instanceof ours.DecodeError, name).toBe(name === 'DecodeError');
  }
});
