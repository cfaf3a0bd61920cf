import { node, pnpm } from '../commands.mjs';

const rocksDb = '@tikv-client/engine-rocksdb';

/** The harness depends on both clients and both servers. */
export const defaultSelection = ['@tikv-client/test-harness'];

/** The commands that write tarballs of the selected packages and their dependencies to `folder`, by step name. */
export function packCommands(folder, selection) {
  const filters = selection.map((name) => `--filter-prod=${name}...`);
  // pnpm selects optional peer dependencies too, and RocksDB's binaries are larger than everything else together.
  if (!selection.includes(rocksDb)) filters.push(`--filter-prod=!${rocksDb}`);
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
