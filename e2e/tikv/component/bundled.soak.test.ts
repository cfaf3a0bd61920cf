import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { expect, test } from 'vitest';

const program = (implementation: string) => `
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient } from 'tikv-client';
import { createGrpcTransport } from '@tikv-client/transport';
const transport = createGrpcTransport({ implementation: '${implementation}' });
const run = async () => {
  const cluster = await createEmbeddedCluster();
  const client = await createTikvClient({ pd: cluster.pdEndpoints }, { transport });
  await client.raw.put('name', 'Ada');
  console.log(String(Buffer.from(await client.raw.get('name'))));
  await client.close();
  await cluster.close();
};
run();`;

/** The banner that the manual gives for ES modules that use grpc-js. */
const readme = readFileSync(join(import.meta.dirname, '../../../docs/tikv/deployment.md'), 'utf8');
const banner = /--banner:js="(.*)"/.exec(readme)?.[1] ?? '';

test.each([
  ['cjs', 'http2', ''],
  ['esm', 'http2', ''],
  ['cjs', 'grpc-js', ''],
  ['esm', 'grpc-js', banner],
] as const)('a single-file esbuild bundle works standalone: %s on %s', async (format, implementation, js) => {
  const folder = mkdtempSync(join(tmpdir(), 'bundle-'));
  try {
    const outfile = join(folder, format === 'esm' ? 'app.mjs' : 'app.cjs');
    await build({
      stdin: { contents: program(implementation), resolveDir: import.meta.dirname },
      conditions: process.env['TEST_BUILT_PACKAGES'] === '1' ? [] : ['source'],
      bundle: true,
      platform: 'node',
      format,
      outfile,
      banner: { js },
      logLevel: 'error',
    });
    const { stdout } = await promisify(execFile)(process.execPath, [outfile]);
    expect(stdout).toBe('Ada\n');
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('importing the clients and servers loads no module of grpc-js', async () => {
  const script = `
import { createRequire } from 'node:module';
import 'tikv-client';
import '@tikv-client/embedded-tikv';
import '@tikv-client/etcd-client';
import { createGrpcListener } from '@tikv-client/transport';
const count = () => Object.keys(createRequire(process.cwd() + '/').cache).filter((file) => file.includes('grpc-js')).length;
const before = count();
const server = await createGrpcListener({ implementation: 'grpc-js' }).listen({}, { address: '127.0.0.1:0' });
console.log(before, count() > 0);
await server.close();`;
  const sources = process.env['TEST_BUILT_PACKAGES'] === '1' ? [] : ['--conditions=source', '--import', 'tsx'];
  const args = [...sources, '--input-type=module', '--eval', script];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname });
  expect(stdout).toBe('0 true\n');
});
