import { fuzzRules } from '@tikv-client/sql-test/internal';
import { z } from 'zod';
import { readSettingsFile } from './config-file.js';
import { SettingsError } from './settings-error.js';

/** A signature has the same meaning in every version that has it, so one list can hold those of both. */
const version = 2;
const signature = new RegExp(`^(?:data|wait|${Object.keys(fuzzRules).join('|')}): `);
const format = z.strictObject({
  version: z.literal([1, version], `must be 1 or ${version}, the versions that this release reads`),
  accepted: z.array(
    z.string().regex(signature, 'must be a signature that "fuzz" printed'),
    'must be a list of signatures',
  ),
});

/** Reads the signatures in a file of accepted differences. Throws SettingsError. */
export function readAcceptedDifferences(name: string): readonly string[] {
  const parsed = format.safeParse(readSettingsFile(name));
  if (parsed.success) return parsed.data.accepted;
  throw new SettingsError(
    parsed.error.issues.map(({ path, message }) => [name, path.join('.'), message].filter(Boolean).join(': ')),
  );
}

/** Warns of each entry that looks like a pattern. Released files may contain such entries, so they are not rejected. */
export function uselessEntryWarnings(name: string, accepted: readonly string[]): string[] {
  return accepted
    .filter((entry) => entry.includes('*') && entry !== 'wait: *')
    .map((entry) => `${name}: the accepted entry "${entry}" matches nothing, because only "wait: *" is a pattern`);
}

/** The lines of a TOML file that accepts these signatures. */
export function formatAcceptedDifferences(signatures: readonly string[]): string[] {
  return [`version = ${version}`, 'accepted = [', ...signatures.map((one) => `  ${JSON.stringify(one)},`), ']'];
}
