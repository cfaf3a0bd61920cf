import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { checkGo } from './check-go.js';
import { checkPython } from './check-python.js';
import { outputOf, ToolUnavailable } from './run-tool.js';
import { selectFiles } from './select-files.js';

export interface Outcome {
  checked: number;
  readonly findings: string[];
  /** For each language whose toolchain is missing, the number of files and the reason. */
  readonly skipped: string[];
}

/** Checks the Python and Go files of a repository that are not exempt. It reads no history, so a shallow clone works. */
export function checkLanguages(root: string, exempt: ReadonlySet<string>): Outcome {
  const listed = outputOf('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], root);
  const files = listed.split('\0').filter((file) => existsSync(join(root, file)));
  const selection = selectFiles(files, exempt);
  const outcome: Outcome = { checked: 0, findings: [], skipped: [] };
  const run = (count: number, check: () => string[]): void => {
    try {
      outcome.findings.push(...check());
      outcome.checked += count;
    } catch (error) {
      if (!(error instanceof ToolUnavailable)) throw error;
      outcome.skipped.push(`${count} skipped: ${error.message}`);
    }
  };
  run(selection.python.length, () => checkPython(root, selection));
  run(selection.go.length, () => checkGo(root, selection.go, exempt));
  return outcome;
}
