import { node, pnpm } from '../commands.mjs';
import { publishedPackages, toolkitSubpath } from './workspace.mjs';

const rocksDb = '@tikv-client/engine-rocksdb';

/** Every package is one of these or their dependency. */
const defaultSelection = ['@tikv-client/etcd-tikv', '@tikv-client/test-harness', '@tikv-client/tikv-cli'];

/** Returns an error message if `args` has a name that is not a package. pnpm ignores one as long as another matches. */
export function unknownPackages(args) {
  const names = publishedPackages().map(({ manifest }) => manifest.name);
  const short = names.map(toolkitSubpath);
  // Flags, and pnpm's patterns and paths, are not names.
  const unknown = args.filter((name) => /^@?\w[\w/-]*$/.test(name) && !names.includes(name) && !short.includes(name));
  return unknown.length === 0 ? undefined : `unknown package ${unknown.join(', ')}; packages: ${short.join(', ')}`;
}

/** The commands that write tarballs to `folder`, by step name. `args` are package names and, optionally, `--no-rocksdb`. */
export function packCommands(folder, args) {
  const named = args.filter((argument) => argument !== '--no-rocksdb');
  const selection = named.length > 0 ? named : defaultSelection;
  const filters = selection.map((name) => `--filter-prod=${name}...`);
  // pnpm selects optional peer dependencies too, and RocksDB's binaries are larger than everything else together.
  if (args.includes('--no-rocksdb')) filters.push(`--filter-prod=!${rocksDb}`);
  return {
    pack: pnpm(
      '--reporter=silent',
      '--recursive',
      '--fail-if-no-match',
      ...filters,
      'pack',
      '--pack-destination',
      folder,
    ),
    'finish the tarballs': node('--import', 'tsx', 'tools/finish-tarballs.ts', folder),
  };
}
