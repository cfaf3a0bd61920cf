import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';

/** A path does not exist or contains no Python tests. */
export class PluginPathError extends Error {
  override readonly name = 'PluginPathError';
}

export interface PythonFile {
  readonly path: string;
  /** Whether it was found in a directory. Such a file may be shared code without handlers. */
  readonly found: boolean;
}

const skipped = new Set(['node_modules', '__pycache__', 'venv', 'site-packages']);

/**
 * Returns the named files and every `test_*.py` below the named directories, sorted within each directory and without
 * duplicates. Throws PluginPathError.
 */
export async function findPythonFiles(paths: readonly string[]): Promise<readonly PythonFile[]> {
  const files = new Map<string, PythonFile>();
  for (const path of paths) {
    const entry = await stat(path).catch(() => undefined);
    if (entry === undefined) throw new PluginPathError(`${path} does not exist`);
    const below = entry.isDirectory() ? await testsBelow(path) : undefined;
    if (below?.length === 0) throw new PluginPathError(`${path} contains no test_*.py`);
    if (below === undefined && !path.endsWith('.py')) throw new PluginPathError(`${path} is not a Python file (*.py)`);
    for (const file of below ?? [path]) {
      const known = files.get(file);
      if (known === undefined || known.found) files.set(file, { path: file, found: below !== undefined });
    }
  }
  return [...files.values()];
}

async function testsBelow(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  entries.sort((a, b) => (a.name < b.name ? -1 : 1));
  const found: string[] = [];
  for (const entry of entries) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) {
      if (!entry.name.startsWith('.') && !skipped.has(entry.name)) found.push(...(await testsBelow(path)));
    } else if (/^test_.*\.py$/.test(entry.name)) found.push(path);
  }
  return found;
}
