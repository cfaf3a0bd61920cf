import { InvalidArgumentError, isRecord } from '@tikv-client/errors';

export const callOptionNames = ['signal', 'timeoutMs'] as const;

/** Refuses what is no options object, and names that the method does not know: a misspelt `drainMs` would drain nothing. */
export function checkOptionNames(options: unknown, names: readonly string[]): void {
  if (!isRecord(options)) throw InvalidArgumentError.of('options', `an object with ${names.join(', ')}`, options);
  for (const name of Object.keys(options)) {
    if (!names.includes(name)) {
      throw new InvalidArgumentError(`options.${name}`, `omitted: the known options are ${names.join(', ')}`);
    }
  }
}
