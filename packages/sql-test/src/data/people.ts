import type { Random } from '@tikv-client/runtime';
import type { Field } from './delimited-text.js';

/** A generated row of test data. */
export interface Person {
  /** The row number, starting at 1. */
  readonly id: number;
  /** A first and last name. */
  readonly name: string;
  /** The age, from 18 to 65. */
  readonly age: number;
}

const firstNames =
  'Ada Amir Anna Bela Carla Chen Daria David Elif Emma Erik Fatou Felix Grace Hana Hugo Ines Ivan Jana Jorge Kai Lena Liam Luca Maja Marta Mei Nils Nora Olga Omar Paul Petra Rosa Sami Sofia Tariq Tom Vera Yuki'.split(
    ' ',
  );
const lastNames =
  'Abe Bauer Berg Blanc Costa Diaz Dubois Evans Fischer Garcia Haas Hansen Ito Jansen Jones Kaya Keller Khan Klein Kim Lang Lee Lopez Martin Meyer Moreau Nguyen Novak Okafor Park Patel Popov Rossi Santos Sato Silva Singh Smith Sousa Weber Wang'.split(
    ' ',
  );
const cities =
  'Accra Athens Berlin Bogota Bonn Boston Cairo Chennai Dakar Denver Dublin Hanoi Havana Helsinki Istanbul Jakarta Kyoto Lagos Leeds Lima Lisbon London Lyon Madrid Milan Montreal Mumbai Nairobi Oslo Paris Porto Prague Quito Rome Seoul Sofia Tallinn Tokyo Turin Vienna Zurich'.split(
    ' ',
  );
const departments =
  'Accounting Design Finance Health Legal Logistics Marketing Operations Purchasing Quality Research Sales Security Support Training'.split(
    ' ',
  );
const titles =
  'Analyst Architect Assistant Buyer Clerk Consultant Coordinator Designer Director Engineer Lead Manager Officer Planner Specialist'.split(
    ' ',
  );
const domains = ['example.com', 'example.net', 'example.org', 'mail.example', 'post.example'];
const words =
  'lorem ipsum dolor sit amet consetetur sadipscing elitr sed diam nonumy eirmod tempor invidunt ut labore et dolore magna aliquyam erat'.split(
    ' ',
  );

/** Generates people with ids from 1. The same random sequence gives the same people. */
export function* people(rows: number, random: Random): Generator<Person, void> {
  for (let id = 1; id <= rows; id++) {
    yield { id, name: `${pick(firstNames, random)} ${pick(lastNames, random)}`, age: 18 + random.below(48) };
  }
}

/** The column names of the rows that {@link employee} returns. */
export const employeeColumns = [
  'id',
  'name',
  'email',
  'phone',
  'city',
  'department',
  'job_title',
  'salary',
  'performance_score',
  'hire_date',
  'is_active',
  'notes',
  'years_experience',
  'projects_completed',
] as const;

/**
 * Generates a person's employee record: 14 fields in the order of `employeeColumns`. The date is in 2020 to 2024, and
 * the notes contain commas.
 */
export function employee({ id, name }: Person, random: Random): Field[] {
  const digits = (length: number): string => String(random.below(10 ** length)).padStart(length, '0');
  const notes = Array.from({ length: 20 + random.below(81) }, () => pick(words, random)).join(' ');
  return [
    id,
    name,
    `${name.toLowerCase().replace(' ', '.')}@${pick(domains, random)}`,
    `+49-${digits(3)}-${digits(6)}`,
    pick(cities, random),
    pick(departments, random),
    pick(titles, random),
    30_000 + random.below(120_001),
    random.below(10_001) / 100,
    `${2020 + random.below(5)}-${String(1 + random.below(12)).padStart(2, '0')}-${String(1 + random.below(28)).padStart(2, '0')}`,
    random.below(2),
    `${notes}, and so on`,
    1 + random.below(50),
    random.below(11),
  ];
}

function pick(list: readonly string[], random: Random): string {
  return list[random.below(list.length)]!;
}
