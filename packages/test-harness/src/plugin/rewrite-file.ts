import { mkdtempSync, readFileSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Replaces a text file, keeping its byte order mark, encoding and line endings. A failed write leaves it as it was. */
export function rewriteFile(path: string, text: string): void {
  const target = realpathSync(path);
  const folder = mkdtempSync(`${target}.tmp-`);
  const temporary = join(folder, 'new');
  try {
    writeFileSync(temporary, encodeLike(readFileSync(target), text), { mode: statSync(target).mode });
    renameSync(temporary, target);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** A file without a byte order mark becomes UTF-8. */
function encodeLike(original: Buffer, text: string): Buffer {
  const start = original.toString('hex', 0, 3);
  const encoding = start.startsWith('fffe') ? 'utf-16le' : start.startsWith('feff') ? 'utf-16be' : 'utf-8';
  const lines = new TextDecoder(encoding).decode(original).includes('\r\n') ? text.replaceAll('\n', '\r\n') : text;
  if (encoding === 'utf-8') return Buffer.from(start === 'efbbbf' ? `\uFEFF${lines}` : lines);
  const bytes = Buffer.from(`\uFEFF${lines}`, 'utf16le');
  return encoding === 'utf-16le' ? bytes : bytes.swap16();
}
