import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { deprecationTable } from './deprecations.js';
import { Docstrings } from './docstrings.js';
import { regenerate } from './generated-blocks.js';
import { optionTable } from './option-table.js';

describe('docstrings', () => {
  const folder = mkdtempSync(join(tmpdir(), 'reference-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  writeFileSync(
    join(folder, 'options.ts'),
    `interface Base {
      /** Where to connect. */
      readonly address: string;
    }
    /** Options. */
    export interface Options extends Base {
      /**
       * Either a | b,
       * see {@link Other}. @default 30000
       */
      readonly size?: number;
      /** A switch. @default false */
      readonly on?: boolean;
      /** @deprecated Use \`on\`. */
      readonly off?: boolean;
      readonly bare?: boolean;
    }
    export const bare = 1;
    /** @deprecated Use \`bare\`. */
    export const old = 1;`,
  );
  writeFileSync(join(folder, 'index.ts'), `export { bare, old, type Options } from './options.js';`);
  writeFileSync(
    join(folder, 'client.ts'),
    `const hidden = 1;
    class Base {
      /** @deprecated Use {@link Client.read}. */
      fetch(): void {}
    }
    export class Client extends Base {
      /** @deprecated Pass \`{ size }\`. */
      constructor(size: number);
      constructor(options: { size: number });
      constructor(_: unknown) { super(); }
      read(): void {}
    }
    /** @deprecated Use \`hidden\` or \`Client.write\`. It was \`other\`. */
    export const stale = hidden;`,
  );
  const docstrings = new Docstrings([
    { specifier: 'sample', source: join(folder, 'index.ts') },
    { specifier: '@scope/client', source: join(folder, 'client.ts') },
  ]);

  it('list deprecated exports, inherited members and overloads', () => {
    const valid = docstrings.deprecations().filter(({ name }) => name !== 'stale');
    expect(deprecationTable(valid).split('\n').slice(2)).toEqual([
      '| `Client.fetch` | `client` | Use `Client.read`. |',
      '| `new Client(size)` | `client` | Pass `{ size }`. |',
      '| `old` | `sample` | Use `bare`. |',
      '| `Options.off` | `sample` | Use `on`. |',
    ]);
  });

  it('may not recommend a replacement that users cannot reach', () => {
    expect(() => deprecationTable(docstrings.deprecations())).toThrow(
      /not exported: hidden \(for stale\), Client\.write \(for stale\)$/,
    );
  });

  it('that are missing are reported with the name and location of the export', () => {
    expect(docstrings.undocumented(['sample'])).toEqual([expect.stringMatching(/options\.ts:18 bare$/)]);
  });

  it('become a table without deprecated and omitted options', () => {
    expect(optionTable(docstrings.options('sample', 'Options'), ['bare']).split('\n').slice(2)).toEqual([
      '| `size` | 30,000 | Either a \\| b, see `Other`. |',
      '| `on` | `false` | A switch. |',
      '| `address` | Required | Where to connect. |',
    ]);
  });

  it('are required for every option in a table', () => {
    expect(() => optionTable(docstrings.options('sample', 'Options'))).toThrow('the option bare has no docstring');
    expect(() => docstrings.options('sample', 'Missing')).toThrow('sample does not export Missing');
  });
});

describe('generated blocks', () => {
  it('replace only what lies between their markers', () => {
    const page = 'a\n<!-- generated: x y -->\nstale\n<!-- end generated -->\nb\n';
    const current = regenerate(page, (words) => `$1 ${words.join('+')}`);
    expect(current).toBe('a\n<!-- generated: x y -->\n\n$1 x+y\n\n<!-- end generated -->\nb\n');
    expect(regenerate(current, (words) => `$1 ${words.join('+')}`)).toBe(current);
  });

  it('reject a missing end marker instead of dropping the text after it', () => {
    const page = '<!-- generated: x -->\nprose\n<!-- generated: y -->\n<!-- end generated -->\n';
    expect(() => regenerate(page, () => '')).toThrow('end generated');
  });
});
