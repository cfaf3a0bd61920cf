import { parseAllDocuments, visit } from 'yaml';
import { FlagError } from './parse-flags.js';

/** A value that is written without quotes. What it means depends on the flag, and can differ between YAML 1.1 and 1.2. */
export class Unquoted {
  /** The source text. */
  readonly source: string;
  /** As YAML 1.2 reads it. */
  readonly value: string | number | boolean;

  constructor(source: string, value: string | number | boolean) {
    this.source = source;
    this.value = value;
  }

  toString(): string {
    return String(this.value);
  }
}

/**
 * Parses a YAML file as etcd does: it uses the first document, and the last value of a repeated key. Returns
 * `undefined` if the file has no settings.
 * @throws FlagError
 */
export function parseConfigYaml(text: string): Readonly<Record<string, unknown>> | undefined {
  let written: unknown;
  try {
    const document = parseAllDocuments(text, { merge: true, uniqueKeys: false })[0];
    // go-yaml accepts a comment directly after a quote or a bracket.
    const error = document?.errors.find(({ code, pos }) => code !== 'MISSING_CHAR' || text[pos[0]] !== '#');
    if (error !== undefined) throw error;
    visit(document ?? null, {
      Scalar(key, node) {
        const { type, source = '', value } = node;
        const isSimple = typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
        if (key !== 'key' && type === 'PLAIN' && isSimple) node.value = new Unquoted(source, value);
      },
    });
    written = document?.toJS();
  } catch (error) {
    throw new FlagError(`configuration file: ${error instanceof Error ? error.message : String(error)}`);
  }
  if (written === null || written === undefined) return undefined;
  if (!isSection(written)) throw new FlagError('configuration file: expected a mapping of "name: value" lines');
  return written;
}

export function isSection(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Unquoted);
}
