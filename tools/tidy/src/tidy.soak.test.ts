import { describe, expect, test } from 'vitest';
import { layers } from './layers.js';
import { repositoryOf } from './repository.js';
import { cyclesOf } from './cycles.js';
import { normalise, resolveRelative } from './source-facts.js';
import { suggestFloors } from './suggest-floors.js';
import { formatProblem, tidy } from './tidy.js';

const readme = '# Package\n\nText.\n\n## What it does not do\n\nMuch.\n';

function manifest(name: string, more: object = {}): string {
  return JSON.stringify({ name, exports: { '.': {}, './package.json': {} }, ...more });
}

/** A repository without a problem, in which every rule has something to look at. */
const clean: Readonly<Record<string, string>> = {
  'packages/codec/package.json': manifest('@tikv-client/codec', { devDependencies: { 'fast-check': 'catalog:' } }),
  'packages/codec/README.md': readme,
  'packages/codec/src/index.ts': "// Codec.\nexport { encode } from './encode.js';\n",
  'packages/codec/src/encode.ts': 'export function encode(): number {\n  return 1;\n}\n',
  'packages/codec/src/encode.test.ts':
    "import fc from 'fast-check';\nimport { test } from 'vitest';\nimport { encode } from './encode.js';\ntest('x', () => void [fc, encode]);\n",
  'packages/codec/vitest.config.ts':
    "import { defineConfig } from 'vitest/config';\nexport default defineConfig({});\n",
  'packages/engine/package.json': manifest('@tikv-client/engine', {
    exports: { '.': {}, './compliance': { source: './src/compliance/index.ts' } },
  }),
  'packages/engine/README.md': readme,
  'packages/engine/src/index.ts': '// Engine.\nexport {};\n',
  'packages/engine/src/compliance/index.ts': '// Compliance.\nexport {};\n',
  'packages/runtime/package.json': manifest('@tikv-client/runtime'),
  'packages/runtime/README.md': readme,
  'packages/runtime/src/system/clock.ts':
    "import { performance } from 'node:perf_hooks';\nexport const now = () => Date.now() + performance.now() + Math.random();\n",
  'packages/pd-client/package.json': manifest('@tikv-client/pd-client', {
    dependencies: { '@tikv-client/codec': 'workspace:^' },
    devDependencies: { '@tikv-client/checkers': 'workspace:^' },
  }),
  'packages/pd-client/README.md': readme,
  'packages/pd-client/src/pd-client.ts': "import { encode } from '@tikv-client/codec';\nexport const pd = encode();\n",
  'packages/pd-client/src/cli/main.ts': 'console.log(process.env.HOME);\n',
  'packages/pd-client/test/pd.test.ts': "import { check } from '@tikv-client/checkers';\ncheck();\n",
  'packages/checkers/package.json': manifest('@tikv-client/checkers'),
  'packages/checkers/README.md': readme,
  'packages/checkers/src/index.ts': '// Checkers.\nexport function check(): void {}\n',
  'packages/kvproto/package.json': manifest('@tikv-client/kvproto'),
  'packages/kvproto/README.md': readme,
  'packages/kvproto/src/index.ts': "// Messages.\nexport * as kvrpcpb from './gen/kvrpcpb.js';\n",
  'packages/kvproto/src/gen/kvrpcpb.ts': '// @ts-nocheck\nexport const x: any = 1;\n',
  'tools/tidy/package.json': manifest('@tikv-client/tidy'),
  'tools/tidy/src/main.ts': "import '@tikv-client/codec';\nconsole.log(Date.now());\n",
  'e2e/package.json': manifest('@tikv-client/e2e', { dependencies: { '@tikv-client/codec': 'workspace:^' } }),
  'e2e/node.test.ts': "import '@tikv-client/codec';\nconsole.log(process.env.CI);\n",
};

/** The findings after some files have changed; `undefined` removes one. */
function findings(changes: Readonly<Record<string, string | undefined>>): string[] {
  const files = new Map(
    Object.entries({ ...clean, ...changes }).filter((entry): entry is [string, string] => entry[1] !== undefined),
  );
  return tidy(repositoryOf(files)).map(formatProblem);
}

const toolManifest = manifest('@tikv-client/tidy', { dependencies: { '@tikv-client/codec': 'workspace:^' } });
const sound = { 'tools/tidy/package.json': toolManifest };

test('a sound repository has no problems', () => {
  expect(findings(sound)).toEqual([]);
});

type Seed = [what: string, file: string, text: string | undefined, finding: string];

/** Each row breaks one rule in one file. */
function caught(rows: readonly Seed[]): void {
  test.each(rows)('%s', (_what, file, text, finding) => {
    const found = findings({ ...sound, [file]: text });
    expect(found.join('\n')).toContain(finding);
    expect(found).toHaveLength(1);
  });
}

const codecFile = 'packages/codec/src/encode.ts';
const codecTest = 'packages/codec/src/encode.test.ts';
const withTest = (body: string) => `${clean[codecTest]}${body}\n`;

describe('layering', () => {
  const pd = 'packages/pd-client/package.json';
  caught([
    [
      'an import that is not declared',
      'packages/engine/src/index.ts',
      "import '@tikv-client/runtime';\n",
      '@tikv-client/runtime is not declared in packages/engine/package.json',
    ],
    [
      'a library that is not declared',
      codecFile,
      "import 'lodash';\nexport const encode = 1;\n",
      'lodash is not declared',
    ],
    [
      'a devDependency in a source',
      codecFile,
      "import 'fast-check';\nexport const encode = 1;\n",
      'devDependencies are for tests',
    ],
    ['a test tool in a source', codecFile, "import 'vitest';\nexport const encode = 1;\n", 'vitest is not declared'],
    [
      'a type import',
      'packages/engine/src/index.ts',
      "export type X = import('@tikv-client/runtime').Clock;\n",
      'runtime is not declared',
    ],
    [
      'a lazy import',
      'packages/engine/src/index.ts',
      "export const x = () => import('@tikv-client/runtime');\n",
      'runtime is not declared',
    ],
    [
      'a re-export',
      'packages/engine/src/index.ts',
      "export { x } from '@tikv-client/runtime';\n",
      'runtime is not declared',
    ],
    [
      'an import in words, not in code',
      codecFile,
      "// import 'lodash'\nexport const encode = \"import 'x'\"; new Date();\n",
      'new Date() belongs',
    ],
    [
      'another package’s files',
      codecFile,
      "import '../../engine/src/index.js';\nexport const encode = 1;\n",
      'reaches out of packages/codec',
    ],
    [
      'a test helper of a package that is not below',
      'packages/codec/src/encode.test.ts',
      "import '../../engine/test/engines.js';\n",
      'reaches out of packages/codec',
    ],
    [
      'a path that is not exported',
      'e2e/node.test.ts',
      "import '@tikv-client/codec/src/encode';\n",
      'is not exported by @tikv-client/codec',
    ],
    [
      'the package itself by name',
      codecFile,
      "import '@tikv-client/codec';\nexport const encode = 1;\n",
      'is the package itself',
    ],
    [
      'a tool that is imported',
      'e2e/package.json',
      manifest('@tikv-client/e2e', {
        dependencies: { '@tikv-client/codec': 'workspace:^', '@tikv-client/tidy': 'workspace:^' },
      }),
      'nothing imports tools/tidy',
    ],
    [
      'a dependency that is not used',
      'packages/pd-client/src/pd-client.ts',
      'export const pd = 1;\n',
      'dependencies: @tikv-client/codec is not used',
    ],
    [
      'a devDependency that is not used',
      'packages/pd-client/test/pd.test.ts',
      'export {};\n',
      'devDependencies: @tikv-client/checkers is not used',
    ],
    [
      'a testing package among the dependencies',
      pd,
      manifest('@tikv-client/pd-client', {
        dependencies: { '@tikv-client/codec': 'workspace:^', '@tikv-client/checkers': 'workspace:^' },
      }),
      'checkers is for the tests of pd-client only',
    ],
    [
      'a testing package in a source',
      'packages/pd-client/src/check.ts',
      "import '@tikv-client/checkers';\n",
      'checkers is for the tests of pd-client only',
    ],
  ]);

  test('a package without a row in the table', () => {
    const found = findings({
      ...sound,
      'packages/misfit/package.json': manifest('@tikv-client/misfit'),
      'packages/misfit/README.md': readme,
    });
    expect(found).toEqual([
      'packages/misfit/package.json: the package misfit has no row in the layering table [layering]',
    ]);
  });

  test('a dependency that the table forbids is reported where it is declared and where it is imported', () => {
    const found = findings({
      ...sound,
      'packages/codec/package.json': manifest('@tikv-client/codec', {
        dependencies: { '@tikv-client/runtime': 'workspace:^' },
        devDependencies: { 'fast-check': 'x' },
      }),
      [codecFile]: "import '@tikv-client/runtime';\nexport const encode = 1;\n",
    });
    expect(found).toEqual([
      'packages/codec/package.json: dependencies: codec may not import runtime [layering]',
      'packages/codec/src/encode.ts:1: codec may not import runtime [layering]',
    ]);
  });

  test('a client package may not import a server package, even in tests', () => {
    const found = findings({
      ...sound,
      'packages/pd-client/package.json': manifest('@tikv-client/pd-client', {
        dependencies: { '@tikv-client/codec': 'workspace:^' },
        devDependencies: { '@tikv-client/checkers': 'workspace:^', '@tikv-client/engine': 'workspace:^' },
      }),
      'packages/pd-client/test/pd.test.ts': "import '@tikv-client/checkers';\nimport '@tikv-client/engine';\n",
    });
    expect(found).toHaveLength(2);
    for (const one of found)
      expect(one).toContain('client and server packages never import each other (pd-client → engine)');
  });

  test('the table itself has no cycle and names only packages that it defines', () => {
    const names = Object.keys(layers);
    for (const row of Object.values(layers)) {
      for (const name of [...row.mayImport, ...(row.testsMayImport ?? [])]) expect(names).toContain(name);
    }
    expect(
      cyclesOf(
        new Map(Object.entries(layers).map(([name, row]) => [name, [...row.mayImport, ...(row.testsMayImport ?? [])]])),
      ),
    ).toEqual([]);
    for (const [name, row] of Object.entries(layers)) {
      const sides = new Set([row.layer, ...row.mayImport.map((one) => layers[one]?.layer)]);
      if (row.layer === 'testing' || row.layer === 'service') continue;
      expect([name, sides.has('client') && sides.has('server')]).toEqual([name, false]);
    }
  });
});

describe('bans in sources', () => {
  const rows: [string, string, string][] = [
    ['new Date()', 'export const encode = () => new Date();', 'new Date()'],
    ['new Date without brackets', 'export const encode = () => new Date;', 'new Date()'],
    ['Date()', 'export const encode = () => Date();', 'new Date()'],
  ];
  caught(rows.map(([what, text, finding]): Seed => [what, codecFile, `${text}\n`, `${finding} belongs`]));

  caught([
    [
      'a lint rule switched off',
      codecFile,
      'export const encode = 1; // oxlint-disable-line\n',
      'oxlint-disable switches',
    ],
    ['a slice of a key', codecFile, 'export const encode = (key: Uint8Array) => key.slice();\n', 'slice of bytes'],
    [
      'a slice of a member',
      codecFile,
      'export const encode = (a: { startKey: Uint8Array }) => a.startKey.slice(1);\n',
      'slice of bytes',
    ],
    [
      'a second array over one memory',
      codecFile,
      'export const encode = (a: Uint8Array) => new Uint8Array(a.buffer, a.byteOffset, 1);\n',
      'the same memory',
    ],
    ['export *', 'packages/codec/src/index.ts', "export * from './encode.js';\n", 'export *'],
    ['export * as', 'packages/codec/src/index.ts', "export * as codec from './encode.js';\n", 'export *'],
    ['a bare export * in kvproto', 'packages/kvproto/src/other.ts', "export * from './gen/kvrpcpb.js';\n", 'export *'],
  ]);

  test.each([
    ['comments and strings', '// new Date()\nexport const encode = "new Date() export * oxlint-disable";'],
    ['a Date of something', 'export const encode = (ms: number) => new Date(ms);'],
  ])('not reported: %s', (_what, text) => {
    expect(findings({ ...sound, [codecFile]: `${text}\n` })).toEqual([]);
  });
});

describe('bans in tests', () => {
  caught([
    [
      'a sleep',
      codecTest,
      withTest("test('a', () => new Promise((resolve) => setTimeout(resolve, 5)));"),
      'setTimeout belongs',
    ],
    ['a sleep in a callback', codecTest, withTest('setTimeout(() => { encode(); }, 5);'), 'setTimeout belongs'],
    [
      'a system sleep outside a loop',
      codecTest,
      withTest('const systemClock = { sleep: (ms: number) => ms };\nsystemClock.sleep(5);'),
      'waits for a condition',
    ],
    ['skip', codecTest, withTest("test.skip('x', () => {});"), 'test.skip: tests are neither'],
    ['only', codecTest, withTest("describe.only('x', () => {});"), 'describe.only: tests are neither'],
    ['todo', codecTest, withTest("it.todo('x');"), 'it.todo: tests are neither'],
    ['skipIf', codecTest, withTest("test.skipIf(true)('x', () => {});"), 'test.skipIf: tests are neither'],
    ['only within each', codecTest, withTest("test.only.each([1])('x', () => {});"), 'test.only: tests are neither'],
    [
      'an option',
      codecTest,
      withTest("test('x', { skip: true }, () => {});"),
      'tests are neither skipped nor singled out',
    ],
  ]);

  test.each([
    ['a guard that rejects', "new Promise((_resolve, reject) => setTimeout(() => reject(new Error('hangs')), 5000));"],
    ['a guard that aborts', 'const controller = new AbortController();\nsetTimeout(() => controller.abort(), 5000);'],
    ['a guard that kills', 'setTimeout(() => { process.kill(1); }, 5000);'],
    ['a guard that throws', "setTimeout(function () { throw new Error('hangs'); }, 5000);"],
    [
      'a poll',
      'const systemClock = { sleep: async (ms: number) => ms };\nwhile (encode() < 1) await systemClock.sleep(5);',
    ],
    [
      'a clock of its own',
      'const systemClock = { sleep: (ms: number) => ms };\nexport const own = { sleep: (ms: number) => systemClock.sleep(ms) };',
    ],
    ['skip of something else', 'const list = { skip: 1, only: 2 };\nencode() + list.skip + list.only;'],
  ])('%s is not reported', (_what, body) => {
    expect(findings({ ...sound, [codecTest]: withTest(body) })).toEqual([]);
  });
});

describe('places where the ban does not hold', () => {
  const text = 'export const x = () => new Date();\n';
  test.each([
    'packages/runtime/src/system/other.ts',
    'packages/pd-client/src/cli/other.ts',
    'tools/tidy/src/other.ts',
    'examples/other.ts',
    'e2e/simulation/main.ts',
    'packages/kvproto/src/gen/other.ts',
  ])('%s', (file) => {
    expect(findings({ ...sound, [file]: text })).toEqual([]);
  });

  test.each(['packages/runtime/src/other.ts', 'packages/pd-client/src/client.ts', 'packages/pd-client/src/main.ts'])(
    'the ban does hold in %s',
    (file) => {
      expect(findings({ ...sound, [file]: text })).toHaveLength(1);
    },
  );
});

describe('cycles', () => {
  test('cyclesOf finds no cycle in an acyclic graph, and both cycles in a graph with two', () => {
    expect(
      cyclesOf(
        new Map([
          ['a', ['b', 'c']],
          ['b', ['c']],
          ['c', []],
        ]),
      ),
    ).toEqual([]);
    expect(
      cyclesOf(
        new Map([
          ['a', ['b']],
          ['b', ['a']],
          ['c', ['d', 'a']],
          ['d', ['c']],
        ]),
      ),
    ).toEqual([
      ['a', 'b'],
      ['c', 'd'],
    ]);
  });
});

describe('floors', () => {
  const folders = 'packages/runtime/folders.json';
  const floors: Readonly<Record<string, string | undefined>> = {
    ...sound,
    [folders]: '["call", ["pool", "wheel"], "pool/socket", "clock.ts"]',
    'packages/runtime/src/system/clock.ts': undefined,
    'packages/runtime/src/clock.ts': 'export const now = 1;\n',
    'packages/runtime/src/start.ts': "import './call/send.js';\n",
    'packages/runtime/src/index.ts':
      "// Runtime.\nexport { now } from './clock.js';\nexport { send } from './call/send.js';\n",
    'packages/runtime/src/call/send.ts':
      "import '../pool/pool.js';\nimport '../wheel/wheel.js';\nexport const send = 1;\n",
    'packages/runtime/src/pool/pool.ts': "import './socket/socket.js';\nexport const pool = 1;\n",
    'packages/runtime/src/pool/socket/socket.ts': "import { now } from '../../clock.js';\nexport const socket = now;\n",
    'packages/runtime/src/wheel/wheel.ts': 'export const wheel = 1;\n',
    'packages/runtime/src/wheel/wheel.test.ts': "import '../call/send.js';\n",
  };

  test('imports from a lower level are not reported, nor are imports in tests', () => {
    expect(findings(floors)).toEqual([]);
  });

  test.each<Seed>([
    [
      'an arrow that points up',
      'packages/runtime/src/wheel/wheel.ts',
      "import type { send } from '../call/send.js';\nexport type Send = typeof send;\n",
      'packages/runtime/src/wheel/wheel.ts:1: wheel may not import call, which is above it',
    ],
    [
      'a neighbour',
      'packages/runtime/src/wheel/wheel.ts',
      "export { pool } from '../pool/pool.js';\n",
      'wheel may not import pool, which is on the same level',
    ],
    [
      'a file inside that points up to its own folder',
      'packages/runtime/src/pool/socket/tls.ts',
      "import '../pool.js';\n",
      'pool/socket may not import pool, which is above it',
    ],
    [
      'a file of src that is not listed',
      'packages/runtime/src/wheel/wheel.ts',
      "export const load = () => import('../start.js');\n",
      'wheel may not import ., which is above it',
    ],
    ['a new folder', 'packages/runtime/src/new/x.ts', 'export {};\n', 'packages/runtime/src/new is not listed'],
    [
      'a folder that is gone',
      folders,
      '["call", ["pool", "wheel"], "old", "clock.ts"]',
      'there is no packages/runtime/src/old',
    ],
    ['a name twice', folders, '["call", ["pool", "wheel"], "pool", "clock.ts"]', 'pool is listed twice'],
    ['something else', folders, '[1]', 'it must be a list of names'],
  ])('%s', (_what, file, text, finding) => {
    expect(findings({ ...floors, [file]: text }).join('\n')).toContain(finding);
  });

  test('suggestFloors derives the levels from the imports, or names a cycle', () => {
    const suggest = (more: Readonly<Record<string, string>>): string => {
      const files = Object.entries({ ...clean, ...floors, ...more });
      const repository = repositoryOf(
        new Map(files.flatMap(([path, text]) => (text === undefined ? [] : [[path, text]]))),
      );
      const member = repository.members.find(({ packageName }) => packageName === 'runtime');
      return member === undefined ? '' : suggestFloors(repository, member);
    };
    expect(suggest({})).toBe('["call",["pool","wheel"],"clock.ts"]');
    const up = { 'packages/runtime/src/wheel/wheel.ts': "import '../call/send.js';\n" };
    expect(suggest(up)).toBe('loop: call → wheel → call');
  });
});

describe('ranges', () => {
  const [source, testFile] = ['packages/pd-client/src/more.ts', 'packages/pd-client/src/more.test.ts'];
  const problem = (text: string) => [`packages/pd-client/package.json: @tikv-client/codec must be ${text} [ranges]`];
  const pin = problem('workspace:*, because the sources import its /internal');
  const widen = problem('workspace:^, because the sources do not import its /internal');

  test.each([
    ['workspace:*', '/internal', source, []],
    ['workspace:^', '/internal', source, pin],
    ['workspace:^', '/internal/cli', source, pin],
    ['workspace:^', '/internal', testFile, []],
    ['workspace:^', '/internal', 'tools/tidy/src/more.ts', []],
    ['workspace:^', '/internalize', source, []],
    ['workspace:*', '', source, widen],
    ['^0.4.0', '', source, widen],
  ])('%s with an import of "%s" in %s', (range, entry, file, expected) => {
    const found = findings({
      ...sound,
      'packages/codec/package.json': manifest('@tikv-client/codec', {
        exports: { '.': {}, './internal': {}, './internal/cli': {}, './internalize': {} },
        devDependencies: { 'fast-check': 'catalog:' },
      }),
      'packages/pd-client/package.json': manifest('@tikv-client/pd-client', {
        dependencies: { '@tikv-client/codec': range },
        devDependencies: { '@tikv-client/checkers': 'workspace:^' },
      }),
      [file]: `import '@tikv-client/codec${entry}';\n`,
    });
    expect(found).toEqual(expected);
  });

  test('private members and third-party packages may have any range', () => {
    const found = findings({
      'tools/tidy/package.json': manifest('@tikv-client/tidy', {
        dependencies: { '@tikv-client/codec': 'workspace:*' },
      }),
      'packages/checkers/package.json': manifest('@tikv-client/checkers', {
        dependencies: { ws: 'catalog:' },
        peerDependencies: { vitest: '^4.0.0' },
      }),
    });
    expect(found.filter((line) => line.endsWith('[ranges]'))).toEqual([]);
  });
});

describe('a package that is loaded by name', () => {
  const peer = { '@tikv-client/engine-rocksdb': 'workspace:>=0.4.0' };
  const optional = { '@tikv-client/engine-rocksdb': { optional: true } };
  const loading = {
    ...sound,
    'packages/engine-rocksdb/package.json': manifest('@tikv-client/engine-rocksdb'),
    'packages/engine-rocksdb/README.md': readme,
    'packages/engine-rocksdb/src/index.ts': '// RocksDB.\nexport {};\n',
    'packages/etcd-raft/README.md': readme,
    'packages/etcd-raft/package.json': manifest('@tikv-client/etcd-raft', {
      peerDependencies: peer,
      peerDependenciesMeta: optional,
    }),
  };
  const file = 'packages/etcd-raft/src/open-engine.ts';

  test('may be an optional peer, named in code or in a setting', () => {
    expect(
      findings({ ...loading, [file]: "export const open = () => import('@tikv-client/engine-rocksdb');\n" }),
    ).toEqual([]);
    expect(findings({ ...loading, [file]: 'export const open = (name: string) => import(name);\n' })).toEqual([]);
  });

  test('has an open range, so its internal entries are out of reach', () => {
    const closed = manifest('@tikv-client/etcd-raft', {
      peerDependencies: { '@tikv-client/engine-rocksdb': 'workspace:^' },
      peerDependenciesMeta: optional,
    });
    expect(findings({ ...loading, 'packages/etcd-raft/package.json': closed })).toEqual([
      'packages/etcd-raft/package.json: the peer @tikv-client/engine-rocksdb must be workspace:>=VERSION [ranges]',
    ]);
    const internal = "export const open = () => import('@tikv-client/engine-rocksdb/internal');\n";
    expect(findings({ ...loading, [file]: internal }).join('\n')).toContain('cannot be pinned');
  });

  test('may not be imported statically or listed in dependencies', () => {
    const imported = findings({ ...loading, [file]: "import '@tikv-client/engine-rocksdb';\n" });
    expect(imported.join('\n')).toContain('engine-rocksdb is an optional peer of etcd-raft, loaded by `await import`');
    const manifestOf = manifest('@tikv-client/etcd-raft', { dependencies: peer });
    expect(findings({ ...loading, 'packages/etcd-raft/package.json': manifestOf }).join('\n')).toContain(
      'optional peer',
    );
  });
});

describe('structure', () => {
  caught([
    ['no README', 'packages/codec/README.md', undefined, 'every package has a README.md'],
    [
      'a README without its section',
      'packages/codec/README.md',
      '# Codec\n\nIt does not do much.\n',
      'no section "What it does not do"',
    ],
    ['a folder named utils', 'packages/codec/src/utils/bytes.ts', 'export {};\n', '"utils" is too vague'],
    ['a file named helpers', 'packages/codec/src/helpers.ts', 'export {};\n', '"helpers" is too vague'],
    ['a test of common', 'packages/codec/src/common.test.ts', 'export {};\n', '"common" is too vague'],
    ['a folder named types', 'tools/tidy/src/types/x.ts', 'export {};\n', '"types" is too vague'],
    ['a file name in camel case', 'packages/codec/src/keyRange.ts', 'export {};\n', 'kebab-case'],
    ['a second barrel', 'packages/codec/src/range/index.ts', 'export {};\n', 'the only barrel'],
  ]);
});

test('a citation of a section that tikv-rules.md does not have is reported', () => {
  const list = '# Rules\n\n## 4. Ends\n\n### 4.1 Commit\n\n## 9. Points\n\n1. One.\n2. Two.\n';
  const cited = (line: string) =>
    findings({
      ...sound,
      'packages/percolator/docs/tikv-rules.md': list,
      'packages/percolator/test/scripts/a.txt': `${line}\n`,
    });
  for (const section of ['§4', '§4.1 row 2', '§9.2']) expect(cited(section)).toEqual([]);
  for (const section of ['§5', '§4.2', '§9.3'])
    expect(cited(section)).toEqual([expect.stringContaining(`no ${section} in`)]);
});

describe('text', () => {
  const slash = '/';
  const join = (...parts: string[]) => parts.join('');
  caught([
    ['a home folder', 'packages/codec/notes.md', `see ${slash}home/someone/x`, 'a machine-specific path'],
    ['a mount', 'docs/x.md', `cd ${slash}work/main`, 'a machine-specific path'],
    ['a user folder', 'docs/x.md', `${slash}Users/someone`, 'a machine-specific path'],
    ['a drive', 'docs/x.md', join('C:', '\\Users\\someone'), 'a machine-specific path'],
    ['a folder outside', 'docs/x.md', join('..', slash, 'shared', slash, 'x'), 'a path outside the repository'],
    ['a registry', '.npmrc', join('registry=https://registry.', 'npmjs.org'), 'a registry host'],
    ['a mirror', 'docs/x.md', join('https://mirror.example/', 'artifactory/api/npm'), 'a registry host'],
    ['an index option', 'tools/peers/requirements.txt', join('--', 'index-url x'), 'a registry host'],
    [
      'a lock file with addresses',
      'pnpm-lock.yaml',
      '  x:\n    tarball: http://127.0.0.1/x.tgz\n',
      'remove the download URLs',
    ],
  ]);

  test.each(['a/work/b', 'https://example.com/home/x', 'https://www.npmjs.com/package/x', '~/work/x', '$HOME/work/x'])(
    '%s is not reported',
    (text) => {
      expect(findings({ ...sound, 'docs/x.md': text })).toEqual([]);
    },
  );
});

test('relative imports resolve as TypeScript does', () => {
  const files = new Set(['a/b.ts', 'a/c/index.ts', 'd.tsx', 'a/data.json']);
  const resolve = (from: string, specifier: string) => resolveRelative(from, specifier, (path) => files.has(path));
  expect(resolve('a/x.ts', './b.js')).toBe('a/b.ts');
  expect(resolve('a/x.ts', './b.js?copy')).toBe('a/b.ts');
  expect(resolve('a/x.ts', './c')).toBe('a/c/index.ts');
  expect(resolve('a/c/x.ts', '../../d.js')).toBe('d.tsx');
  expect(resolve('a/x.ts', './data.json')).toBe('a/data.json');
  expect(resolve('a/x.ts', './none.js')).toBeUndefined();
  expect(normalise('a/../../b/./c')).toBe('../b/c');
});
