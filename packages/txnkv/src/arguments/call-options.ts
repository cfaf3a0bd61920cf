import { InvalidArgumentError, isRecord } from '@tikv-client/errors';

export const callOptionNames: ReadonlySet<string> = new Set(['signal', 'timeoutMs']);
export const scanOptionNames: ReadonlySet<string> = new Set([...callOptionNames, 'keyOnly', 'limit']);

/** Rejects options on a call that takes none. Otherwise a TTL, for example, would be silently ignored. */
export function rejectOptions(given: unknown): void {
  if (!isRecord(given)) return;
  for (const name of Object.keys(given)) {
    throw new InvalidArgumentError(`options.${name}`, 'omitted: writes in a transaction take no options');
  }
}

/** Rejects options that are not an object, and unknown option names. */
export function checkOptions(options: unknown, names: ReadonlySet<string>): void {
  if (options === undefined) return;
  if (!isRecord(options)) throw InvalidArgumentError.of('options', `an object with ${[...names].join(', ')}`, options);
  for (const name of Object.keys(options)) {
    if (!names.has(name)) {
      throw new InvalidArgumentError(`options.${name}`, `omitted: the known options are ${[...names].join(', ')}`);
    }
  }
}
