// The tests that are expected to pass on every operating system. They use the built packages:
// `npm test -- --config e2e/platform/vitest.config.ts`. `npm run peers windows` runs them under Wine.
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    name: 'platform',
    root: join(import.meta.dirname, '../..'),
    include: [
      'e2e/platform/commands.ts',
      'e2e/stored/stored-data.test.ts',
      'e2e/tikv/command/dump.soak.test.ts',
      'packages/engine-rocksdb/test/*.test.ts',
      'packages/etcd-raft/test/cli/replace-member.soak.test.ts',
      'packages/etcd-raft/test/stored/stored-data.test.ts',
      'packages/etcd-tikv/src/snapshot/external-sort.test.ts',
      'packages/runtime/test/disk.test.ts',
      'packages/sql-test/test/data-folder.soak.test.ts',
      'packages/text-file/src/text-file.test.ts',
      'packages/transport/test/{grpc.soak,http}.test.ts',
    ],
    strictTags: false,
    maxWorkers: 2,
    testTimeout: 180_000,
    hookTimeout: 180_000,
    isolate: false,
    setupFiles: ['./tools/vitest/setup.ts', './e2e/platform/setup.ts'],
    server: { deps: { external: [/\/packages\/[^/]+\/dist\//] } },
  },
});
