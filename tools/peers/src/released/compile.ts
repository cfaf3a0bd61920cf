import { execFile } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Verdict } from '../runner/peer-result.js';
import { root } from './history.js';

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<Record<string, string | { readonly source?: string }>>;
}

/**
 * Compiles `files`, which are relative to `folder`, against declarations emitted from the current sources. Returns one verdict per
 * file. The options are those of a strict user project.
 */
export async function compile(folder: string, files: readonly string[]): Promise<Verdict[]> {
  const paths = await emitDeclarations(folder);
  const { ok, output } = await tsc(folder, 'tsconfig.json', {
    compilerOptions: {
      target: 'ES2022',
      lib: ['ES2023', 'ESNext.Disposable'],
      module: 'ESNext',
      moduleResolution: 'bundler',
      types: ['node'],
      strict: true,
      skipLibCheck: true,
      allowImportingTsExtensions: true,
      noEmit: true,
      paths,
    },
    files,
  });
  const errors = output.split(/\n(?=\S)/);
  const verdicts = files.map((file): Verdict => {
    const id = `${file} compiles`;
    const detail = errors.filter((error) => error.startsWith(`${file}(`)).join('\n');
    return detail === '' ? { id, outcome: 'passed' } : { id, outcome: 'failed', detail };
  });
  const isExplained = ok || verdicts.some(({ outcome }) => outcome === 'failed');
  return isExplained ? verdicts : [{ id: 'tsc', outcome: 'failed', detail: output }];
}

/** Writes the declarations of all packages to `folder/types`, and returns the `paths` option that finds them. */
async function emitDeclarations(folder: string): Promise<Record<string, string[]>> {
  const packages = join(root, 'packages');
  const { ok, output } = await tsc(folder, 'tsconfig.types.json', {
    extends: join(root, 'tsconfig.base.json'),
    compilerOptions: {
      noEmit: false,
      noCheck: true,
      declaration: true,
      emitDeclarationOnly: true,
      rootDir: packages,
      outDir: 'types',
    },
    include: [join(packages, '*/src/**/*.ts')],
    exclude: [join(packages, '*/src/**/*.test.ts')],
  });
  if (!ok) throw new Error(`emitting the declarations failed:\n${output}`);
  const paths: Record<string, string[]> = {};
  for (const name of readdirSync(join(folder, 'types'))) {
    const dependencies = join(packages, name, 'node_modules');
    if (existsSync(dependencies)) symlinkSync(dependencies, join(folder, 'types', name, 'node_modules'), 'junction');
    const manifest = JSON.parse(readFileSync(join(packages, name, 'package.json'), 'utf8')) as Manifest;
    for (const [subpath, entry] of Object.entries(manifest.exports)) {
      if (typeof entry === 'string' || entry.source === undefined) continue;
      paths[manifest.name + subpath.slice(1)] = [join(folder, 'types', name, entry.source.replace(/\.ts$/, '.d.ts'))];
    }
  }
  return paths;
}

function tsc(folder: string, name: string, config: object): Promise<{ ok: boolean; output: string }> {
  writeFileSync(join(folder, name), JSON.stringify(config));
  const args = [join(root, 'node_modules/typescript-native/bin/tsc'), '-p', name, '--pretty', 'false'];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd: folder }, (error, stdout, stderr) =>
      resolve({ ok: error === null, output: stdout + stderr }),
    );
  });
}
