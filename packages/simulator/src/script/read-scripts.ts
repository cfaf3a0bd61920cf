import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ScriptGrammar } from './grammar.js';
import { parseScript } from './script.js';
import type { ScriptSection } from './script.js';

/** The options of `readScripts`. */
export interface ReadScriptsOptions {
  /** The syntax of the scripts. @default datadriven */
  readonly grammar?: ScriptGrammar | undefined;
  /**
   * Whether to write the actual output to the files instead of comparing it. Run the tests once with this option, then
   * review the diff.
   * @default false
   */
  readonly rewrite?: boolean | undefined;
}

/** A parsed script file. */
export interface ScriptFile {
  /** The file's path relative to the folder. */
  readonly name: string;
  /** The independent tests in the file. */
  readonly sections: readonly ScriptSection[];
}

/** Reads the scripts (`*.txt`) in a folder and its subfolders, sorted by name. Throws `TypeError` if there are none. */
export function readScripts(folder: URL | string, options: ReadScriptsOptions = {}): ScriptFile[] {
  const root = folder instanceof URL ? fileURLToPath(folder) : folder;
  const names = readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.txt'))
    .sort();
  if (names.length === 0) throw new TypeError(`no scripts in ${root}`);
  return names.map((name) => {
    const path = join(root, name);
    const rewrite = options.rewrite === true ? (text: string) => writeFileSync(path, text) : undefined;
    return { name, sections: parseScript(readFileSync(path, 'utf8'), { name, grammar: options.grammar, rewrite }) };
  });
}
