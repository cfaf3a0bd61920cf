// Checks the types of the whole workspace in one program and writes each package's declarations, as ES modules and as CommonJS.
// With `--no-check` it reads the packages' sources alone and only writes the declarations, which takes a fraction of the time.
// `node ../../tools/build/emit-types.mjs .` writes those of the current package, also without a check.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(dirname(fileURLToPath(import.meta.url)), '../..');
const emitted = mkdtempSync(join(tmpdir(), 'types-'));
try {
  const tsc = join(root, 'node_modules/typescript-native/bin/tsc');
  const flags = ['--noEmit', 'false', '--declaration', '--declarationMap', '--emitDeclarationOnly'];
  flags.push('--rootDir', root, '--outDir', emitted);
  const [argument] = process.argv.slice(2);
  const folder = argument === undefined || argument === '--no-check' ? undefined : resolve(argument);
  const project =
    argument === undefined
      ? ['-p', root]
      : ['-p', folder ?? join(root, 'tools/install/tsconfig.packages.json'), '--noCheck'];
  const { status } = spawnSync(process.execPath, [tsc, ...project, ...flags], {
    stdio: 'inherit',
  });
  process.exitCode = status ?? 1;
  if (status === 0) (folder === undefined ? readdirSync(join(root, 'packages')) : [basename(folder)]).forEach(collect);
} finally {
  rmSync(emitted, { recursive: true, force: true });
}

function collect(name) {
  const from = join(emitted, 'packages', name, 'src');
  if (!existsSync(from)) return;
  const [esm, cjs] = ['types', 'types-cjs'].map((folder) => join(root, 'packages', name, 'dist', folder));
  for (const folder of [esm, cjs]) rmSync(folder, { recursive: true, force: true });
  for (const file of readdirSync(from, { recursive: true, encoding: 'utf8' })) {
    if (!file.endsWith('.d.ts') || file.endsWith('.test.d.ts')) continue;
    const text = readFileSync(join(from, file), 'utf8');
    // TypeScript infers this type parameter where a declaration omits its type. Before TypeScript 5.7, it is an error
    // in the user's program.
    if (/\b(?:Uint8Array|Buffer|DataView)</.test(text)) {
      console.error(`packages/${name}/src/${file}: a byte array has a type parameter, which older compilers reject`);
      process.exitCode = 1;
    }
    const map = JSON.parse(readFileSync(join(from, `${file}.map`), 'utf8'));
    const source = join(root, 'packages', name, 'src', file.replace(/\.d\.ts$/, '.ts'));
    write(join(esm, file), text, map, source);
    const asCommonJs = text.replace(/(\b(?:from|import)\s*\(?\s*['"]\.{1,2}\/[^'"]+)\.js(['"])/g, '$1.cjs$2');
    write(join(cjs, file.replace(/\.ts$/, '.cts')), asCommonJs, map, source);
  }
}

/** Writes a declaration file with its map, which takes an editor's "go to definition" to the source. */
function write(file, text, map, source) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text.replace(/(?<=^\/\/# sourceMappingURL=).*/m, `${basename(file)}.map`));
  const sources = [relative(dirname(file), source).replaceAll(sep, '/')];
  writeFileSync(`${file}.map`, JSON.stringify({ ...map, file: basename(file), sources }));
}
