import { SeededRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { delimitedText } from './delimited-text.js';
import { employee, employeeColumns, people } from './people.js';

function textOf(chunks: Iterable<Uint8Array>): string {
  return [...chunks].map((chunk) => Buffer.from(chunk).toString()).join('');
}

test('people are the same for one seed, numbered, and of working age', () => {
  const once = [...people(500, new SeededRandom(3))];
  expect([...people(500, new SeededRandom(3))]).toEqual(once);
  expect([...people(500, new SeededRandom(4))]).not.toEqual(once);
  expect(once.map(({ id }) => id)).toEqual(Array.from({ length: 500 }, (_, at) => at + 1));
  expect(once.every(({ age }) => age >= 18 && age <= 65)).toBe(true);
});

test('an employee has a field for each column', () => {
  const random = new SeededRandom(5);
  const rows = [...people(50, random)].map((person) => employee(person, random));
  for (const row of rows) {
    expect(row).toHaveLength(employeeColumns.length);
    expect(String(row[employeeColumns.indexOf('hire_date')])).toMatch(/^202[0-4]-\d\d-\d\d$/);
  }
});

test('fields are quoted where they need it, NULL is \\N, and nothing is lost between chunks', () => {
  expect(textOf(delimitedText([[1, 'a,b', 'say "yes"', null, 'c:\\d', 'plain']]))).toBe(
    '1,"a,b","say ""yes""",\\N,c:\\\\d,plain\n',
  );
  expect(textOf(delimitedText([['a,b', 'c\td']], { separator: '\t', lineEnd: '\r\n' }))).toBe('a,b\t"c\td"\r\n');
  const lines = textOf(delimitedText(Array.from({ length: 20_000 }, (_, at) => [at, 'Zoë']))).split('\n');
  expect(lines).toHaveLength(20_001);
  expect(lines[19_999]).toBe('19999,Zoë');
});

test('quotes the word NULL and a custom line ending, and escapes formulas on request', () => {
  expect(textOf(delimitedText([['NULL', 'a|b', '=1']], { lineEnd: '|' }))).toBe('"NULL","a|b",=1|');
  expect(textOf(delimitedText([['=1,2', '@a', ' -b', -1, 'a=']], { escapeFormulas: true }))).toBe(
    `"'=1,2",'@a,' -b,-1,a=\n`,
  );
});
