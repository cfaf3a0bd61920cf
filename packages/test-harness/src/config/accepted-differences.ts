import { z } from 'zod';
import { readSettingsFile } from './config-file.js';
import { SettingsError } from './settings-error.js';

const version = 1;
const format = z.strictObject({
  version: z.literal(version, `must be ${version}, the only version that this release reads`),
  accepted: z.array(
    z.string().regex(/^(?:data|error|wait): /, 'must be a signature that "fuzz" printed'),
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

/** The lines of a TOML file that accepts these signatures. */
export function formatAcceptedDifferences(signatures: readonly string[]): string[] {
  return [`version = ${version}`, 'accepted = [', ...signatures.map((one) => `  ${JSON.stringify(one)},`), ']'];
}
