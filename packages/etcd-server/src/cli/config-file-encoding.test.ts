import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { readConfigFile } from './config-file.js';
import { FlagError } from './parse-flags.js';

const table = { flags: {}, idle: { name: { kind: 'text' }, 'data-dir': { kind: 'text' } } } as const;
const folder = mkdtempSync(join(tmpdir(), 'etcd-user-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

function fileWith(text: string, encoding: BufferEncoding = 'utf8'): string {
  writeFileSync(join(folder, 'file'), text, encoding);
  return join(folder, 'file');
}

describe('the configuration file', () => {
  test.each(['utf8', 'utf16le'] as const)(
    'may be %s with a byte order mark, CRLF and non-breaking spaces',
    (encoding) => {
      const file = fileWith('\ufeffname:\u00a0m1\r\ndata-dir: "größe\u00a01"\r\n', encoding);
      expect(readConfigFile(file, table).repaired()).toEqual({
        args: ['--name=m1', '--data-dir=größe\u00a01'],
        warnings: [],
      });
    },
  );

  test.each([
    ['line 2, column 13: invalid UTF-8', 'name: m1\ndata-dir: größe'],
    ['nested more than 64 levels deep', `name: ${'['.repeat(10_000)}`],
    ['is larger than the limit of 1 MiB', '#'.repeat(2 ** 20 + 1)],
  ])('is rejected: %s', (message, text) => {
    const read = (): unknown => readConfigFile(fileWith(text, 'latin1'), table).exact();
    expect(read).toThrow(FlagError);
    expect(read).toThrow(message);
  });
});
