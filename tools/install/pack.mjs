import { node, pnpm } from '../commands.mjs';
import { publishedPackages, toolkitSubpath } from './workspace.mjs';

const rocksDb = '@tikv-client/engine-rocksdb';
const etcd3 = '@tikv-client/etcd3';

/** Every package is one of these or their dependency. */
const defaultSelection = [
  etcd3,
  '@tikv-client/app-simulator',
  '@tikv-client/etcd-tikv',
  '@tikv-client/test-harness',
  '@tikv-client/tikv-cli',
];

/** Returns an error message if `args` has an unknown package or flag. pnpm ignores one as long as another matches. */
export function unknownPackages(args) {
  const names = publishedPackages().map(({ manifest }) => manifest.name);
  const short = names.map(toolkitSubpath);
  const flag = args.find((argument) => argument.startsWith('-') && argument !== '--no-rocksdb');
  if (flag !== undefined) return `unknown flag ${flag}; flags: --no-rocksdb`;
  // pnpm's patterns and paths are not names.
  const unknown = args.filter((name) => /^@?\w[\w/-]*$/.test(name) && !names.includes(name) && !short.includes(name));
  return unknown.length === 0 ? undefined : `unknown package ${unknown.join(', ')}; packages: ${short.join(', ')}`;
}

/** The commands that write tarballs to `folder`, by step name. `args` are package names and, optionally, `--no-rocksdb`. */
export function packCommands(folder, args) {
  const named = args.filter((argument) => argument !== '--no-rocksdb');
  const selection = named.length > 0 ? named : defaultSelection;
  const others = selection.filter((name) => name !== etcd3 && name !== toolkitSubpath(etcd3));
  return {
    ...(others.length > 0 && withDependencies(folder, others, args.includes('--no-rocksdb'))),
    ...(others.length < selection.length && { 'pack etcd3': packEtcd3(folder) }),
  };
}

/** The commands that write the tarballs of exactly the named packages to `folder`, for publishing. */
export function registryPackCommands(folder, names, repository) {
  const filters = names.filter((name) => name !== etcd3).map((name) => `--filter=${name}`);
  return [
    ...(filters.length > 0 ? [packWithPnpm(folder, filters)] : []),
    ...(names.includes(etcd3) ? [packEtcd3(folder)] : []),
    finishTarballs('--for-registry', ...(repository === undefined ? [] : ['--repository', repository]), folder),
  ];
}

function withDependencies(folder, selection, omitsRocksDb) {
  const filters = selection.map((name) => `--filter-prod=${name}...`);
  // pnpm selects optional peer dependencies too, and RocksDB's binaries are larger than everything else together.
  if (omitsRocksDb) filters.push(`--filter-prod=!${rocksDb}`);
  return { pack: packWithPnpm(folder, filters), 'finish the tarballs': finishTarballs(folder) };
}

function packWithPnpm(folder, filters) {
  return pnpm(
    '--reporter=silent',
    '--recursive',
    '--fail-if-no-match',
    ...filters,
    'pack',
    '--pack-destination',
    folder,
  );
}

function packEtcd3(folder) {
  return node('--import', 'tsx', 'tools/install/pack-etcd3.mjs', folder);
}

function finishTarballs(...args) {
  return node('--import', 'tsx', 'tools/install/finish-tarballs.ts', ...args);
}
