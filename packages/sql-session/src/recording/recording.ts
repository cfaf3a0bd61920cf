import { z } from 'zod';
import type { RecordedValue } from './recorded-value.js';

const value: z.ZodType<RecordedValue> = z.union([
  z.null(),
  z.number(),
  z.string(),
  z.strictObject({ int: z.string() }),
  z.strictObject({ hex: z.string() }),
]);

const answerSchema = z.strictObject({
  ask: z.string(),
  parameters: z.array(value).optional(),
  /** For each mask in `ask` and `parameters`, the number that the same secret has in results. */
  masks: z.array(z.number()).optional(),
  /** SHA-256 of the bytes that LOAD DATA read, in hex. */
  infile: z.string().optional(),
  columns: z.array(z.string()).optional(),
  rows: z.array(z.array(value)).optional(),
  /** What text in a column stands for. */
  kinds: z.record(z.string(), z.enum(['decimal', 'date', 'datetime', 'time'])).optional(),
  affected: z.number().optional(),
  changed: z.number().optional(),
  insertId: z.string().optional(),
  warnings: z.number().optional(),
  info: z.string().optional(),
  /** Number, SQLSTATE and text of a refusal. */
  error: z.tuple([z.number(), z.string(), z.string()]).optional(),
  /** It came only after this session had been answered so often. */
  after: z.tuple([z.string(), z.number()]).optional(),
  /** The server said meanwhile that it waits: for this kind of lock. */
  waits: z.enum(['row', 'table', 'metadata', 'global', 'named', 'unknown']).optional(),
});

const headerSchema = z.strictObject({
  format: z.literal('tikv-harness recording 1'),
  product: z.enum(['tidb', 'mysql', 'mariadb']),
  version: z.string(),
  run: z.strictObject({ seed: z.string(), scale: z.number() }).optional(),
});

const sessionSchema = z.strictObject({
  session: z.string(),
  serverId: z.number(),
  answers: z.array(answerSchema),
});

export type RecordedResponse = z.infer<typeof answerSchema>;
export type RecordedSession = z.infer<typeof sessionSchema>;
export type RecordingHeader = z.infer<typeof headerSchema>;

/** What a server answered, session by session. */
export interface Recording {
  readonly product: RecordingHeader['product'];
  readonly version: string;
  /** What the tests were run with: they ask the same again only with the same. */
  readonly run?: RecordingHeader['run'];
  readonly sessions: readonly RecordedSession[];
}

/** A file is no recording, or a damaged one; the message names the line. */
export class RecordingError extends Error {
  override readonly name = 'RecordingError';
}

/** One line for the server, then one for each session, in the order of their names. */
export function formatRecording({ sessions, product, version, run }: Recording): string {
  const header: RecordingHeader = { format: 'tikv-harness recording 1', product, version, run };
  const sorted = sessions.toSorted((a, b) => (a.session < b.session ? -1 : 1));
  return [header, ...sorted].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** Reads what `formatRecording` wrote. Throws RecordingError. */
export function parseRecording(text: string): Recording {
  const [first = { line: '', number: 1 }, ...others] = text
    .split('\n')
    .map((line, at) => ({ line, number: at + 1 }))
    .filter(({ line }) => line.trim() !== '');
  const { product, version, run } = parseLine(headerSchema, first.line, first.number);
  const sessions = others.map(({ line, number }) => parseLine(sessionSchema, line, number));
  return { product, version, run, sessions };
}

function parseLine<T>(schema: z.ZodType<T>, line: string, number: number): T {
  let json: unknown;
  try {
    json = JSON.parse(line);
  } catch (cause) {
    throw new RecordingError(`line ${number} of the recording is no JSON`, { cause });
  }
  const parsed = schema.safeParse(json);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new RecordingError(`line ${number} of the recording: ${issue?.path.join('.')}: ${issue?.message}`);
}
