// Writes the tarball of `@tikv-client/etcd3` to a folder, from the sources: `node --import tsx tools/install/pack-etcd3.mjs FOLDER`.
//
// An override replaces one package and cannot add its peers, and Yarn ignores `bundleDependencies`. So this tarball has
// no dependencies: its code is one bundle. Like `etcd3`, it is CommonJS only, so `import` and `require` give the
// same classes.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { build } from 'tsup';
import { readManifest, root } from '../commands.mjs';
import { licenses } from './licenses.mjs';
import { writeFiles, writeTarball } from './tarball.js';
import { packedManual } from '../tidy/src/packed-manual.js';
import { readRepository } from '../tidy/src/repository.js';

const source = 'packages/etcd3';
const manifest = readManifest(join(root, source));
/**
 * esbuild renames classes whose names collide, and both APIs have an `EtcdError`. Its `keepNames` would also name every
 * closure as it is created, which slows down each call.
 */
const restoreNames = `for (const [value, exported] of Object.entries(module.exports))
  if (typeof exported === 'function') Object.defineProperty(exported, 'name', { value });`;
/** esbuild exports getters that cannot be redefined, so `jest.spyOn` and `sinon.stub` could not replace a class. */
const allowStubs = `module.exports = Object.defineProperty({ ...module.exports }, '__esModule', { value: true });`;
/** The modules in `etcd3/lib` whose exports are in the main entry. */
const innerModules = 'auth builder election errors index lease lock namespace options range rpc stm watch'.split(' ');
const entries = ['index', 'lib-util'];

const folder = resolve(process.argv[2]);
mkdirSync(folder, { recursive: true });
const scratch = mkdtempSync(join(folder, 'unpacked-'));
const contents = join(scratch, 'package');

const bundled = await bundle(join(contents, 'dist'));
writeFiles(join(contents, 'dist/types'), declarations());
writeFiles(join(contents, 'lib'), libFiles());
writeFiles(contents, packedManual(readRepository(root).files, source));
writeFileSync(join(contents, 'LICENSE'), readFileSync(join(root, 'LICENSE')));
writeFileSync(join(contents, 'dist/LICENSES.txt'), licenses(bundled));
writeFileSync(join(contents, 'package.json'), `${JSON.stringify(packedManifest(), undefined, 2)}\n`);
writeTarball(scratch, `tikv-client-etcd3-${manifest.version}.tgz`);

function packedManifest() {
  const { name, version, description, license, engines } = manifest;
  const [main, types] = ['./dist/index.cjs', './dist/types/index.d.ts'];
  const exports = {
    '.': { types, default: main },
    './lib': './lib/index.js',
    './lib/*': './lib/*.js',
    './lib/*.js': './lib/*.js',
    './package.json': './package.json',
  };
  return { name, version, description, license, engines, type: 'commonjs', main, types, exports };
}

/** Returns the contents of `lib`, by path. They are real files, because older resolvers do not read `exports`. */
function libFiles() {
  return new Map(
    [...innerModules.map((name) => [name, 'index']), ['util', 'lib-util']].flatMap(([name, entry]) => [
      [`${name}.js`, `module.exports = require('../dist/${entry}.cjs');\n`],
      [`${name}.d.ts`, `export * from '../dist/types/${entry}.js';\n`],
    ]),
  );
}

/** Returns the files that went into the bundle. */
async function bundle(outDir) {
  let inputs = {};
  await build({
    config: false,
    silent: true,
    entry: Object.fromEntries(entries.map((name) => [name, join(root, source, `src/${name}.ts`)])),
    outDir,
    outExtension: () => ({ js: '.cjs' }),
    tsconfig: join(root, source, 'tsconfig.json'),
    format: 'cjs',
    target: 'node20',
    platform: 'node',
    removeNodeProtocol: false,
    noExternal: [/./],
    footer: { js: `${restoreNames}\n${allowStubs}` },
    esbuildOptions(options) {
      options.conditions = ['source'];
      options.metafile = true;
    },
    esbuildPlugins: [{ name: 'inputs', setup: (one) => one.onEnd((result) => void (inputs = result.metafile.inputs)) }],
  });
  return Object.keys(inputs);
}

/** Returns the declarations that the entry points reach, by path. */
function declarations() {
  const [src, outDir] = [join(root, source, 'src'), join(scratch, 'types')];
  const config = {
    extends: join(root, 'tsconfig.base.json'),
    compilerOptions: {
      noEmit: false,
      noCheck: true,
      declaration: true,
      emitDeclarationOnly: true,
      typeRoots: [join(root, 'node_modules/@types')],
      rootDir: src,
      outDir,
    },
    files: entries.map((name) => join(src, `${name}.ts`)),
  };
  writeFileSync(join(scratch, 'tsconfig.json'), JSON.stringify(config));
  const tsc = join(root, 'node_modules/typescript-native/bin/tsc');
  execFileSync(process.execPath, [tsc, '-p', scratch], { stdio: 'inherit' });
  // The loop also visits the entries that it adds.
  const texts = new Map(entries.map((name) => [`${name}.d.ts`, '']));
  for (const file of texts.keys()) {
    const text = withoutOurImports(readFileSync(join(outDir, file), 'utf8'));
    texts.set(file, text);
    for (const [, path] of text.matchAll(/['"](\.\.?\/[^'"]+)\.js['"]/g)) {
      const imported = posix.join(posix.dirname(file), `${path}.d.ts`);
      if (!texts.has(imported)) texts.set(imported, '');
    }
  }
  return texts;
}

/**
 * Makes the types of our other packages `unknown`. `etcd3`'s API does not use them, and their declarations need a newer
 * compiler than many of its users have.
 */
function withoutOurImports(text) {
  return text.replace(/^import (?:type )?\{ ([\w, ]+) \} from '@tikv-client\/.*$/gm, (_, names) =>
    names.replace(/(?:\w+ as )?(\w+),?/g, 'type $1 = unknown;'),
  );
}
