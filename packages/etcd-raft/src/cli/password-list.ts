import { readTextFile } from '@tikv-client/text-file';

export interface Login {
  readonly name: string;
  readonly password: string;
}

/** Splits `NAME:PASSWORD` at the first colon. Returns undefined if there is no name or no colon. */
export function parseLogin(text: string): Login | undefined {
  const colon = text.indexOf(':');
  return colon < 1 ? undefined : { name: text.slice(0, colon), password: text.slice(colon + 1) };
}

/**
 * Reads the file of `migrate --passwords`: one `NAME:PASSWORD` per line. Blank lines are skipped, and so are lines
 * that start with `#` and have no colon. An error names the line but never quotes it.
 */
export function readPasswordList(path: string, warn: (message: string) => void): Map<string, string> {
  const passwords = new Map<string, string>();
  const lines = readTextFile(path, { maxBytes: 16 * 2 ** 20 }).split('\n');
  for (const [index, line] of lines.entries()) {
    const invalid = (problem: string): Error => new Error(`${path}: line ${index + 1}: ${problem}`);
    const login = parseLogin(line);
    if (login === undefined) {
      if (/^\s*(?:#|$)/.test(line)) continue;
      throw invalid('expected NAME:PASSWORD');
    }
    if (login.name !== login.name.trim()) throw invalid('remove the spaces around the user name');
    if ((passwords.get(login.name) ?? login.password) !== login.password)
      throw invalid('an earlier line gives this user a different password');
    if (login.password !== login.password.trim())
      warn(`${path}: line ${index + 1}: the password starts or ends with whitespace, which counts as part of it`);
    passwords.set(login.name, login.password);
  }
  return passwords;
}
