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
