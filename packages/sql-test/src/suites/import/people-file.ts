import { delimitedText } from '../../data/delimited-text.js';
import type { DelimitedOptions, Field } from '../../data/delimited-text.js';
import { people } from '../../data/people.js';
import type { Person } from '../../data/people.js';
import type { TestContext } from '../../suite/test.js';

export interface PeopleFile {
  readonly path: string;
  /** The sum of all ages in the file. */
  readonly ages: number;
}

const simple = ({ id, name, age }: Person): Field[] => [id, name, age];

/** Writes a CSV file of generated people that the server can read. The default fields are id, name and age. */
export async function writePeople(
  t: TestContext,
  rows: number,
  {
    fields = simple,
    header,
    ...form
  }: DelimitedOptions & {
    readonly fields?: (person: Person) => Field[];
    readonly header?: readonly string[];
  } = {},
): Promise<PeopleFile> {
  let ages = 0;
  function* lines(): Generator<readonly Field[], void> {
    if (header !== undefined) yield header;
    for (const person of people(rows, t.random)) {
      ages += person.age;
      yield fields(person);
    }
  }
  const path = await t.file('people.csv', delimitedText(lines(), form));
  return { path, ages };
}

/** Writes these rows to a CSV file and returns its path. */
export function writeRows(
  t: TestContext,
  rows: readonly (readonly Field[])[],
  form?: DelimitedOptions,
): Promise<string> {
  return t.file('rows.csv', delimitedText(rows, form));
}
