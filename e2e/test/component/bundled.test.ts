import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { expect, test } from 'vitest';

const program = `
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createTikvClient } from 'tikv-client';
const run = async () => {
  const cluster = await createEmbeddedCluster();
  const client = await createTikvClient({ pd: cluster.pdEndpoints });
  await client.raw.put('name', 'Ada');
  console.log(String(Buffer.from(await client.raw.get('name'))));
  await client.close();
  await cluster.close();
};
run();`;

/** The line that the manual gives for ES modules. */
const readme = readFileSync(join(import.meta.dirname, '../../../docs/tikv/deployment.md'), 'utf8');
const banner = /--banner:js="(.*)"/.exec(readme)?.[1] ?? '';

test.each([
  ['cjs', ''],
  ['esm', banner],
] as const)('one file made by esbuild works by itself: %s', async (format, js) => {
  const folder = mkdtempSync(join(tmpdir(), 'bundle-'));
  try {
    const outfile = join(folder, format === 'esm' ? 'app.mjs' : 'app.cjs');
    await build({
      stdin: { contents: program, resolveDir: import.meta.dirname },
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
