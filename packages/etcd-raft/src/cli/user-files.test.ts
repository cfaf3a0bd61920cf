import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { readPasswordList } from './password-list.js';

const folder = mkdtempSync(join(tmpdir(), 'etcd-user-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

function fileWith(text: string, encoding: BufferEncoding = 'utf8'): string {
  writeFileSync(join(folder, 'file'), text, encoding);
  return join(folder, 'file');
}

describe('the password list of migrate', () => {
  test.each(['utf8', 'utf16le'] as const)('may be %s with a byte order mark and CRLF', (encoding) => {
    const file = fileWith('\ufeffida:a:b\r\n\r\n# operators\r\njörg:c d\r\n', encoding);
    expect(Object.fromEntries(readPasswordList(file, expect.unreachable))).toEqual({ ida: 'a:b', jörg: 'c d' });
  });

  test('keeps whitespace around a password, with a warning', () => {
    const warnings: string[] = [];
    expect(readPasswordList(fileWith('ida:a \n'), (message) => warnings.push(message)).get('ida')).toBe('a ');
    expect(warnings).toEqual([expect.stringContaining('line 1: the password starts or ends with whitespace')]);
  });

  test.each([
    ['ida:a\nmax,hunter2', 'line 2: expected NAME:PASSWORD'],
    ['ida : hunter2', 'line 1: remove the spaces around the user name'],
    ['ida:a\nida:hunter2', 'line 2: an earlier line gives this user a different password'],
  ])('%j is rejected with an error that does not quote the line', (text, message) => {
    const file = fileWith(text);
    expect(() => readPasswordList(file, expect.unreachable)).toThrow(new Error(`${file}: ${message}`));
  });
});
