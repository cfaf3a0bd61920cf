import { InvalidArgumentError, isRecord } from '@tikv-client/errors';

/** The hint for `prefix`, which other clients accept as an option of `get`. */
const prefixIsRange = "range, scan, watch and delete take { prefix: 'a/' } in place of the key";

/**
 * Rejects a value that is not an object, and unknown option names, so that a misspelt option is not silently ignored.
 */
export function checkOptions(options: unknown, names: readonly string[], field = 'options'): void {
  if (options === undefined) return;
  if (!isRecord(options)) {
    throw InvalidArgumentError.of(field, `an object with ${names.join(', ')}`, options);
  }
  for (const name of Object.keys(options as object)) {
    if (names.includes(name)) continue;
    const known = name === 'prefix' ? prefixIsRange : `the known options are ${names.join(', ')}`;
    throw new InvalidArgumentError(`${field}.${name}`, `omitted: ${known}`);
  }
}

/** Validates a value that etcd stores as an int64. In etcd's messages, 0 means "none". */
export function checkInt64(value: unknown, field: string, from = 0n): bigint {
  if (typeof value !== 'bigint' || value < from || value >= 1n << 63n) {
    throw InvalidArgumentError.of(field, `a bigint from ${from} to 2^63 - 1`, value);
  }
  return value;
}

/** Like `checkOptions`, but also accepts the options that every call has. */
export function checkCallOptions(options: unknown, names: readonly string[]): void {
  checkOptions(options, [...names, 'signal', 'timeoutMs']);
}

/** Validates a lease ID. It may be negative, because other clients can choose any int64 except 0, which means "none". */
export function checkLeaseId(value: unknown, field: string, { allowNone = false } = {}): bigint {
  if (typeof value === 'bigint' && BigInt.asIntN(64, value) === value && (allowNone || value !== 0n)) return value;
  throw InvalidArgumentError.of(field, `a signed 64-bit bigint${allowNone ? '' : ' other than 0'}`, value);
}

/** Rejects options that a call does not have, and without which it would do something else than the caller meant. */
export function rejectOptions(options: unknown, names: readonly string[], advice: string): void {
  for (const [name, value] of isRecord(options) ? Object.entries(options) : []) {
    if (names.includes(name) && value !== undefined && value !== false)
      throw new InvalidArgumentError(`options.${name}`, `omitted: ${advice}`);
  }
}

/** The most warnings that one `OptionWarnings` emits and remembers. */
const maxWarnings = 100;

/**
 * Checks the options of calls that have always accepted unknown names. It emits one process warning for each call and
 * name, because an error would break programs that work.
 */
export class OptionWarnings {
  readonly #emitted = new Set<string>();

  check(call: string, options: unknown, names: readonly string[] = []): void {
    if (options === undefined || options === null) return;
    const known = [...names, 'signal', 'timeoutMs'];
    const unknown = isRecord(options) ? Object.keys(options).filter((name) => !known.includes(name)) : undefined;
    for (const what of unknown?.map((name) => `has no option ${name}`) ?? ['takes its options as an object']) {
      const message = `The etcd client's ${call} ${what}. The known options are ${known.join(', ')}.`;
      if (this.#emitted.has(message) || this.#emitted.size >= maxWarnings) continue;
      this.#emitted.add(message);
      process.emitWarning(message, { code: 'ETCD_UNKNOWN_OPTION' });
    }
  }
}
