import { node, pnpm } from '../commands.mjs';

const rocksDb = '@tikv-client/engine-rocksdb';

/** Every package is one of these or their dependency. */
const defaultSelection = ['@tikv-client/etcd-tikv', '@tikv-client/test-harness', '@tikv-client/tikv-cli'];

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
