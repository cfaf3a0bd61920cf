import { MemoryDisk, SeededRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { ExternalSort } from './external-sort.js';
import { openScratchFile } from './scratch-file.js';

async function textOf(sort: ExternalSort): Promise<string[]> {
  const lines: string[] = [];
  for await (const rows of sort.sorted()) {
    for (const { name, value } of rows) lines.push(`${name}=${Buffer.from(value).toString()}`);
  }
  return lines;
}

test.each([
  ['in memory', 2 ** 24, 0],
  ['through a temporary file', 30_000, 1],
])('rows are sorted stably %s, and can be read twice', async (_, memoryBytes, files) => {
  const random = new SeededRandom(1);
  const rows = Array.from({ length: 2500 }, (_row, at) => ({
    name: String.fromCharCode(random.below(256)).repeat(random.below(3)),
    value: Buffer.from(String(at).repeat(at % 400 === 0 ? 10_000 : at % 3)),
  }));
  let opened = 0;
  const open: typeof openScratchFile = () => {
    opened += 1;
    return openScratchFile();
  };
  const sort = new ExternalSort(open, memoryBytes);
  await sort.add(rows);
  const expected = rows
    .toSorted((a, b) => Buffer.compare(Buffer.from(a.name, 'latin1'), Buffer.from(b.name, 'latin1')))
    .map(({ name, value }) => `${name}=${value.toString()}`);
  expect([await textOf(sort), await textOf(sort), opened]).toEqual([expected, expected, files]);
  await sort.close();
});

test('a merge reads large values only when they are next in order', async () => {
  const file = await new MemoryDisk().open('sort');
  let readBytes = 0;
  const read: typeof file.read = (offset, length) => {
    readBytes += length;
    return file.read(offset, length);
  };
  const counting = { append: (bytes: Uint8Array) => file.append(bytes), close: () => file.close(), read };
  const sort = new ExternalSort(async () => counting, 65_536);
  await sort.add(Array.from({ length: 8 }, (_, at) => ({ name: String(at), value: new Uint8Array(2 ** 20) })));
  await sort.sorted().next();
  expect(readBytes).toBeLessThan(2 ** 20 + 2 * 65_536);
});
