import { InvalidArgumentError, isRecord } from '@tikv-client/errors';

export const callOptionNames = ['signal', 'timeoutMs'] as const;

/**
 * Rejects options that are not an object, and unknown option names, so that a misspelt option is not silently ignored.
 */
export function checkOptionNames(options: unknown, names: readonly string[]): void {
  if (!isRecord(options)) throw InvalidArgumentError.of('options', `an object with ${names.join(', ')}`, options);
  for (const name of Object.keys(options)) {
    if (!names.includes(name)) {
      throw new InvalidArgumentError(`options.${name}`, `omitted: the known options are ${names.join(', ')}`);
    }
  }
}
