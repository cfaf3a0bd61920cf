import { InvalidArgumentError, isRecord } from '@tikv-client/errors';

export const callOptionNames: ReadonlySet<string> = new Set(['signal', 'timeoutMs']);
export const scanOptionNames: ReadonlySet<string> = new Set([...callOptionNames, 'keyOnly', 'limit']);

/** Refuses options where a call takes none: a time to live would be passed over without a word. */
export function rejectOptions(given: unknown): void {
  if (!isRecord(given)) return;
  for (const name of Object.keys(given)) {
    throw new InvalidArgumentError(`options.${name}`, 'omitted: writes in a transaction take no options');
  }
}

/** Refuses what is no options object, and names that the method does not know. */
export function checkOptions(options: unknown, names: ReadonlySet<string>): void {
  if (options === undefined) return;
  if (!isRecord(options)) throw InvalidArgumentError.of('options', `an object with ${[...names].join(', ')}`, options);
  for (const name of Object.keys(options)) {
    if (!names.has(name)) {
      throw new InvalidArgumentError(`options.${name}`, `omitted: the known options are ${[...names].join(', ')}`);
    }
  }
}
