import { expect, test } from 'vitest';
import { ImportGraph } from './import-graph.js';

test('a file is reached through imports, entry points and started programs, but not through types', () => {
  const exports = { './internal': { source: './src/internal.ts' } };
  const files = {
    'packages/server/package.json': JSON.stringify({ name: '@scope/server', exports }),
    'packages/server/src/core.ts': '',
    'packages/server/src/internal.ts': "export {\n  a,\n} from './core.js';",
    'packages/server/src/cli/main.ts': "await import('../core.js');",
    'packages/server/test/spawns.test.ts': "spawn('../dist/cli/main.js');",
    'packages/other/test/spawns.test.ts': "spawn('../dist/cli/main.js', ['serverless']);",
    'e2e/imports.test.ts': "import 'node:fs';\nimport { a } from '@scope/server/internal';",
    'e2e/spawns.test.ts': "spawn('packages/server/dist/cli/main.js');",
    'e2e/types.test.ts': "import type { A } from '@scope/server/internal';",
  };
  expect(new ImportGraph(new Map(Object.entries(files))).reaching('packages/server/src/core.ts')).toEqual([
    'packages/server/src/core.ts',
    'packages/server/src/internal.ts',
    'packages/server/src/cli/main.ts',
    'e2e/imports.test.ts',
    'packages/server/test/spawns.test.ts',
    'e2e/spawns.test.ts',
  ]);
});
