import { createWriteStream } from 'node:fs';
import { extname } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { SeededRandom, systemClock } from '@tikv-client/runtime';
import { delimitedText, employee, employeeColumns, people } from '@tikv-client/sql-test/suites';
import type { Field } from '@tikv-client/sql-test/suites';
import { dataSettings, runSettings } from '../../config/settings.js';
import type { CommandDefinition, Invocation } from '../command.js';
import { UsageError } from '../usage-error.js';

const settings = {
  ...dataSettings,
  'run.seed': { ...runSettings['run.seed'], group: 'Generated data', about: 'Seed for the generated rows' },
} as const;

export const generateDataCommand: CommandDefinition<typeof settings> = {
  name: 'generate-data',
  summary: 'Generate a CSV or TSV file for import tests',
  description: 'Generate a CSV or TSV file of fictitious people for import tests. The same seed gives the same rows.',
  args: { '<file>': 'File to write' },
  examples: ['generate-data people.csv --rows 1000000 --columns simple', 'generate-data people.tsv --seed 7'],
  settings,
  plan: (invocation) => ({ kind: 'tool', execute: () => generateData(invocation) }),
};

const progressMs = 2000;

async function generateData({ config, args, io }: Invocation<typeof settings>): Promise<number> {
  const { values } = config;
  const [path = ''] = args;
  const rows = values['data.rows'];
  const isComplex = values['data.columns'] === 'complex';
  const format = values['data.format'] ?? (extname(path).toLowerCase() === '.tsv' ? 'tsv' : 'csv');
  const random = new SeededRandom(values['run.seed']);
  const begin = systemClock.monotonic();
  const rate = (written: number): string => {
    const seconds = Math.max(1, systemClock.monotonic() - begin) / 1000;
    return `${written.toLocaleString('en')} rows, ${Math.round(written / seconds).toLocaleString('en')} rows/s`;
  };
  function* lines(): Generator<readonly Field[], void> {
    if (isComplex) yield employeeColumns;
    let lastReport = begin;
    for (const person of people(rows, random)) {
      yield isComplex ? employee(person, random) : [person.id, person.name, person.age];
      if (person.id % 10_000 !== 0 || systemClock.monotonic() - lastReport < progressMs) continue;
      lastReport = systemClock.monotonic();
      io.printStatus(rate(person.id));
    }
  }
  const text = delimitedText(lines(), {
    separator: format === 'tsv' ? '\t' : ',',
    escapeFormulas: values['data.escapeFormulas'],
  });
  try {
    await pipeline(Readable.from(text, { objectMode: false }), createWriteStream(path), { signal: io.signal });
  } catch (error) {
    if (io.signal.aborted) return 130;
    throw new UsageError(`${path} cannot be written (${(error as NodeJS.ErrnoException).code})`, { cause: error });
  }
  io.printStatus(`${path}: ${rate(rows)}`);
  return 0;
}
