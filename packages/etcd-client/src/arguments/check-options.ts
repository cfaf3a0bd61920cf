import { InvalidArgumentError, OptionWarnings as Warnings, checkNames, isRecord } from '@tikv-client/errors';

/** The hint for `prefix`, which other clients accept as an option of `get`. */
const prefixHint = (name: string): string | undefined =>
  name === 'prefix' ? "range, scan, watch and delete take { prefix: 'a/' } in place of the key" : undefined;

/**
 * Rejects a value that is not an object, and unknown option names, so that a misspelt option is not silently ignored.
 */
export function checkOptions(options: unknown, names: readonly string[], field = 'options'): void {
  if (options !== undefined) checkNames(options, names, field, prefixHint);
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
  if (options !== undefined) checkOptions(options, [...names, 'signal', 'timeoutMs']);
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

/** Warns once about each unknown option of a call that has always accepted unknown names. */
export class OptionWarnings {
  readonly #warnings = new Warnings('The etcd client', 'ETCD_UNKNOWN_OPTION');

  check(call: string, options: unknown, names: readonly string[] = []): void {
    this.#warnings.check(call, options, [...names, 'signal', 'timeoutMs']);
  }
}
