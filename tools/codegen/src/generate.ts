import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe } from './describe.js';
import type { FileSet } from './describe.js';
import { rewrite } from './rewrite.js';

const pluginOptions = [
  'esModuleInterop=true',
  'forceLong=bigint',
  'oneof=unions',
  'useMapType=true',
  // Not `node`: that would type bytes as Buffer, whose slice() does not copy.
  'env=both',
  'importSuffix=.js',
  'enumsAsLiterals=true',
  'unrecognizedEnum=false',
  'useExactTypes=false',
  'outputJsonMethods=false',
  'outputServices=none',
];

const require = createRequire(import.meta.url);

/**
 * Returns the generated files for one folder of `.proto` files, by name. `described` adds the module from `describe`.
 * Nothing is downloaded, because the compiler and the plugin are installed packages.
 */
export function generate(protoFolder: string, described: boolean): Map<string, string> {
  const scratch = mkdtempSync(join(tmpdir(), 'codegen-'));
  try {
    const out = join(scratch, 'out');
    const plugin = join(dirname(require.resolve('ts-proto/package.json')), 'protoc-gen-ts_proto');
    const template = { version: 'v2', plugins: [{ local: [process.execPath, plugin], out, opt: pluginOptions }] };
    const buf = join(dirname(require.resolve('@bufbuild/buf/package.json')), 'bin/buf');
    const run = (...args: string[]): void =>
      void execFileSync(process.execPath, [buf, ...args], {
        stdio: ['ignore', 'inherit', 'inherit'],
        cwd: scratch,
        // Keep the compiler's cache out of the user's home directory.
        env: { ...process.env, HOME: scratch, XDG_CACHE_HOME: scratch, BUF_CACHE_DIR: join(scratch, 'cache') },
      });
    run('generate', protoFolder, '--template', JSON.stringify(template));
    const files = new Map<string, string>();
    for (const name of readdirSync(out).toSorted())
      files.set(name, rewrite(name, readFileSync(join(out, name), 'utf8')));
    // Drop files that define only a service and no messages. The service's paths are in the method tables.
    for (const [name, text] of files) if (!text.includes('export ')) files.delete(name);
    if (described) {
      const built = join(scratch, 'files.json');
      run('build', protoFolder, '-o', built);
      files.set('description.ts', describe(JSON.parse(readFileSync(built, 'utf8')) as FileSet));
    }
    return files;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
