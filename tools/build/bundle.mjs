// Bundles packages to ESM and CommonJS in one process, which takes seconds. emit-types.mjs emits the types separately.
// `node tools/build/bundle.mjs` builds every package, and `node ../../tools/build/bundle.mjs .` the current one.
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(dirname(fileURLToPath(import.meta.url)), '../..');
/**
 * A large CommonJS dependency. Node scans the whole source of a CommonJS file that an ES module imports, to find its
 * exports. For this one, that is a quarter of the cost of importing `tikv-client`.
 */
const largeCommonJs = 'sorted-btree';
const asked = process.argv.slice(2).map((folder) => resolve(folder));
// The output names its sources relative to the folder in which esbuild is loaded, so that must always be the same.
process.chdir(root);
const { build } = await import('tsup');
await Promise.all((asked.length > 0 ? asked : everyPackage()).map(bundle));

function everyPackage() {
  return readdirSync(join(root, 'packages'))
    .map((name) => join(root, 'packages', name))
    .filter((folder) => existsSync(join(folder, 'package.json')));
}

async function bundle(folder) {
  const { exports, bin = {} } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const entries = Object.values(exports).filter((entry) => typeof entry === 'object');
  const modules = entries.map((entry) => [entry.import.default, entry.source]);
  // The file that `bin` names is the launcher, which loads `program.js` beside it.
  const programs = Object.values(bin).map((file) => [
    `${dirname(file)}/program.js`,
    file.replace('/dist/', '/src/').replace(/\.js$/, '.ts'),
  ]);
  clean(join(folder, 'dist'));
  // A program runs as an ES module, so it needs no CommonJS build. It shares the library's chunks.
  await Promise.all([
    bundleAs('esm', folder, [...modules, ...programs]),
    './internal' in exports ? bundleSharedCjs(folder, modules) : bundleAs('cjs', folder, modules),
  ]);
  for (const file of Object.values(bin)) {
    copyFileSync(join(root, 'tools/build/command-launcher.mjs'), join(folder, file));
    chmodSync(join(folder, file), 0o755);
  }
}

/** Chunk names are content hashes, so stale chunks would otherwise remain and be published. */
function clean(dist) {
  for (const name of existsSync(dist) ? readdirSync(dist) : []) {
    if (!name.startsWith('types')) rmSync(join(dist, name), { recursive: true });
  }
}

async function bundleAs(format, folder, files) {
  await build({
    ...settings(folder, files),
    format,
    sourcemap: true,
    // Dependencies are not bundled. They are imported from the user's installation.
    skipNodeModulesBundle: true,
    // `noExternal` only lets the plugin see the import.
    ...(format === 'esm' && { noExternal: [largeCommonJs], esbuildPlugins: [importThroughStub(folder)] }),
    esbuildOptions(options) {
      // The package already contains its sources.
      options.sourcesContent = false;
      if (format === 'cjs') useOnlyCommonJs(options);
    },
  });
}

/** Imports `largeCommonJs` through a short CommonJS file, whose plain `require` bundlers still follow. */
function importThroughStub(folder) {
  const path = `./${largeCommonJs}.cjs`;
  const writeStub = () => {
    mkdirSync(join(folder, 'dist'), { recursive: true });
    // Node would recognize `module.exports = require(…)` as a re-export, and scan its target too.
    writeFileSync(join(folder, 'dist', path), `const all = require('${largeCommonJs}');\nmodule.exports = all;\n`);
    return { path, external: true };
  };
  return { name: 'stub', setup: (one) => one.onResolve({ filter: new RegExp(`^${largeCommonJs}$`) }, writeStub) };
}

/** Replaces the syntax of ES modules that Jest, the main user of the CommonJS build, cannot run. */
function useOnlyCommonJs(options) {
  // `import()` throws in Jest's sandbox. It becomes a `require` that is just as lazy.
  options.supported = { ...options.supported, 'dynamic-import': false };
  // tsup's own replacement returns the URL of the page wherever `document` exists, as it does under jsdom.
  options.define = { ...options.define, 'import.meta.url': 'importMetaUrl' };
  options.inject = [join(root, 'tools/build/import-meta-url.mjs')];
}

/**
 * Bundles all entries into one CommonJS file, and makes each entry a view of it. esbuild does not split CommonJS into chunks, so
 * separate bundles would each have a copy of every class, and `instanceof` would fail between `.` and `./internal`.
 */
async function bundleSharedCjs(folder, modules) {
  const dist = join(folder, 'dist');
  const all = join(dist, 'entries.ts');
  mkdirSync(dist, { recursive: true });
  writeFileSync(all, modules.map(([, source], index) => `export * as entry${index} from '.${source}';\n`).join(''));
  await bundleAs('cjs', folder, [['./dist/entries.js', './dist/entries.ts']]);
  rmSync(all);
  for (const [index, [output]] of modules.entries())
    writeFileSync(
      join(folder, output.replace(/\.js$/, '.cjs')),
      `module.exports = require('./entries.cjs').entry${index};\n`,
    );
}

function settings(folder, files) {
  return {
    config: false,
    silent: true,
    entry: Object.fromEntries(
      files.map(([output, source]) => [output.replace(/^\.\/dist\/(.*)\.js$/, '$1'), join(folder, source)]),
    ),
    outDir: join(folder, 'dist'),
    tsconfig: join(folder, 'tsconfig.json'),
    target: 'node20',
    platform: 'node',
    // Deno needs the `node:` prefix of built-in modules.
    removeNodeProtocol: false,
  };
}
