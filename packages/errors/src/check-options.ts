import { isRecord } from './is-record.js';
import { ConfigError, InvalidArgumentError } from './usage-errors.js';

/** The names that an object may have: a list, a set, or the keys of a record. */
export type KnownNames = readonly string[] | ReadonlySet<string> | Readonly<Record<string, unknown>>;

/**
 * Validates the field names of a call's argument, so that a misspelt name is not silently ignored. `advice` can replace
 * the list of known names in the error.
 * @throws InvalidArgumentError if the value is not an object, or has an unknown name
 */
export function checkNames(
  value: unknown,
  names: KnownNames,
  field: string,
  advice?: (name: string) => string | undefined,
): asserts value is object {
  if (!isRecord(value)) throw InvalidArgumentError.of(field, `an object with ${listOf(names).join(', ')}`, value);
  for (const name of Object.keys(value)) {
    if (isKnown(name, names)) continue;
    const known = `the known ${field === 'options' ? 'options' : 'names'} are ${listOf(names).join(', ')}`;
    throw new InvalidArgumentError(`${field}.${name}`, `omitted: ${advice?.(name) ?? known}`);
  }
}

/** Applies `checkNames` to the `options` argument of a call, which may be omitted. */
export function checkOptions(options: unknown, names: KnownNames): void {
  if (options !== undefined) checkNames(options, names, 'options');
}

/**
 * Validates the option names of a `create…` function. `prefix`, such as `tls.`, precedes the name in the error. `deps`
 * is passed to `ConfigError.unknown`. With `allowUndefined`, an unknown option is accepted if its value is undefined.
 * @throws ConfigError for an unknown name
 */
export function checkConfigNames(
  options: object,
  names: KnownNames,
  { prefix = '', deps = {}, allowUndefined = false } = {},
): void {
  for (const name of Object.keys(options)) {
    if (isKnown(name, names) || (allowUndefined && Reflect.get(options, name) === undefined)) continue;
    throw ConfigError.unknown(`${prefix}${name}`, listOf(names), deps);
  }
}

/** The most warnings that one `OptionWarnings` emits and remembers. */
const maxWarnings = 100;

/**
 * Checks the options of calls that have always accepted unknown names. It emits one process warning for each call and
 * name, because an error would break programs that work.
 */
export class OptionWarnings {
  readonly #owner: string;
  readonly #code: string;
  readonly #emitted = new Set<string>();

  /** `owner`, such as `The etcd client`, starts each message. `code` is the code of the warnings. */
  constructor(owner: string, code: 'ETCD_UNKNOWN_OPTION' | 'TIKV_UNKNOWN_OPTION') {
    this.#owner = owner;
    this.#code = code;
  }

  /** Warns about each unknown name, or about options that are not an object. Values are never printed. */
  check(call: string, options: unknown, names: KnownNames): void {
    if (options === undefined || options === null) return;
    const unknown = isRecord(options) ? Object.keys(options).filter((name) => !isKnown(name, names)) : undefined;
    for (const problem of unknown?.map((name) => `has no option ${name}`) ?? ['takes its options as an object']) {
      const message = `${this.#owner}'s ${call} ${problem}. The known options are ${listOf(names).join(', ')}.`;
      if (this.#emitted.has(message) || this.#emitted.size >= maxWarnings) continue;
      this.#emitted.add(message);
      process.emitWarning(message, { code: this.#code });
    }
  }
}

function isKnown(name: string, names: KnownNames): boolean {
  if (names instanceof Set) return names.has(name);
  return Array.isArray(names) ? names.includes(name) : Object.hasOwn(names, name);
}

function listOf(names: KnownNames): string[] {
  return Symbol.iterator in names ? [...names] : Object.keys(names);
}
