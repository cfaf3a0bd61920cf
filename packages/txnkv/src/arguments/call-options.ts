import { checkNames, isRecord } from '@tikv-client/errors';

export const callOptionNames: ReadonlySet<string> = new Set(['signal', 'timeoutMs']);
export const readOptionNames: ReadonlySet<string> = new Set([...callOptionNames, 'validate']);
export const scanOptionNames: ReadonlySet<string> = new Set([...readOptionNames, 'keyOnly', 'limit']);

/** Rejects options on a call that takes none. Otherwise a TTL, for example, would be silently ignored. */
export function rejectOptions(given: unknown): void {
  if (isRecord(given)) checkNames(given, [], 'options', () => 'writes in a transaction take no options');
}
