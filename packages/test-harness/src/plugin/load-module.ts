import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Test } from '@tikv-client/sql-test';
import type { Settings } from '../config/setting.js';

/** A test module or schedule file cannot be loaded. The message is one line. */
export class ModuleLoadError extends Error {
  override readonly name = 'ModuleLoadError';
}

/** A loaded test module or schedule file. */
export interface TestModule {
  readonly path: string;
  /** The settings that it adds, with keys of the form `plugin.NAME.KEY`. */
  readonly settings: Settings;
  /** Creates its tests from the values of all settings. */
  readonly tests: (values: Readonly<Record<string, unknown>>) => readonly Test[];
}

/** Whether an argument names a test module rather than a suite. */
export function isModulePath(argument: string): boolean {
  return /\.[cm]?[jt]s$/i.test(argument);
}

/**
 * Imports a test module. Any export may be a test from `defineTest` or an array of tests. A `tests(values)` function
 * creates more, and `settings` adds flags. Throws ModuleLoadError.
 */
export async function loadTestModule(path: string): Promise<TestModule> {
  if (!/\.[cm]?[jt]s$/.test(path))
    throw new ModuleLoadError(`${path} cannot be loaded: Node needs its extension in lower case, so rename the file`);
  let module: Readonly<Record<string, unknown>>;
  try {
    module = (await import(pathToFileURL(resolve(path)).href)) as Readonly<Record<string, unknown>>;
  } catch (error) {
    throw new ModuleLoadError(`${path} cannot be loaded: ${reasonOf(error)}`, { cause: error });
  }
  const { settings = {}, tests, ...others } = module;
  const misnamed = Object.keys(settings as Settings).find((key) => !key.startsWith('plugin.'));
  if (misnamed !== undefined)
    throw new ModuleLoadError(`${path}: the setting ${misnamed} must be called plugin.NAME.KEY`);
  const listed = Object.values(typeof tests === 'function' ? others : { ...others, tests }).flat();
  const found = [...new Set(listed.filter(isTest))].map(complete);
  if (found.length === 0 && typeof tests !== 'function')
    throw new ModuleLoadError(`${path} exports no test: export the result of defineTest`);
  return {
    path,
    settings: settings as Settings,
    tests: (values) => {
      const made: unknown = typeof tests === 'function' ? (tests as (given: typeof values) => unknown)(values) : [];
      return [...found, ...(Array.isArray(made) ? made.filter(isTest).map(complete) : [])];
    },
  };
}

function isTest(value: unknown): value is Test {
  return (
    typeof value === 'object' &&
    value !== null &&
    'id' in value &&
    'suite' in value &&
    'run' in value &&
    'needs' in value
  );
}

/** Adds `faults`, which tests from an earlier release of `defineTest` lack. */
function complete(test: Test): Test {
  const added: Partial<Test> = { faults: [] };
  return { ...added, ...test };
}

function reasonOf(error: unknown): string {
  const { code, message } = error as Partial<NodeJS.ErrnoException>;
  if (code === 'ERR_UNKNOWN_FILE_EXTENSION')
    return "this version of Node cannot run TypeScript: compile the file, or set NODE_OPTIONS='--import tsx' with tsx installed";
  if (/Cannot use import statement|Unexpected token 'export'/.test(message ?? ''))
    return 'it uses import or export in a CommonJS package: rename it to .mjs, or set "type": "module" in package.json';
  if (code === 'ERR_MODULE_NOT_FOUND') return (message ?? '').replace(/ imported from .*/, '');
  return (message ?? String(error)).split('\n')[0] ?? '';
}
