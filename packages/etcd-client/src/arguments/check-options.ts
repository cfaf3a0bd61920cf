import { InvalidArgumentError, isRecord } from '@tikv-client/errors';

/** What other clients have as an option of `get`. */
const prefixIsRange = "range, scan, watch and delete take { prefix: 'a/' } in place of the key";

/** Refuses what is no options object, and names that the call does not know: a misspelt option would be passed over in silence. */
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

/** A 64-bit number that etcd keeps as int64; 0 stands for "none" in its messages. */
export function checkInt64(value: unknown, field: string, from = 0n): bigint {
  if (typeof value !== 'bigint' || value < from || value >= 1n << 63n) {
    throw InvalidArgumentError.of(field, `a bigint from ${from} to 2^63 - 1`, value);
  }
  return value;
}

/** The options of a call together with those of the RPC below it. */
export function checkCallOptions(options: unknown, names: readonly string[]): void {
  checkOptions(options, [...names, 'signal', 'timeoutMs']);
}
