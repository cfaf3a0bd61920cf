import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Test } from '@tikv-client/sql-test';
import type { Settings } from '../config/setting.js';

/** A module that cannot serve as a plugin; one line that says why. */
export class ModuleLoadError extends Error {
  override readonly name = 'ModuleLoadError';
}

/** What a module of tests brings. */
export interface TestModule {
  readonly path: string;
  /** Flags and keys of its own: `plugin.NAME.KEY`. */
  readonly settings: Settings;
  /** Its tests, made with the values of its settings. */
  readonly tests: (values: Readonly<Record<string, unknown>>) => readonly Test[];
}

/** Whether an argument names a module, and not a suite. */
export function isModulePath(argument: string): boolean {
  return /\.[cm]?[jt]s$/i.test(argument);
}

/**
 * Imports a module of tests: `defineTest(…)`, lists of them, or `tests(values)` that makes some, under any exported names. `settings` adds
 * flags. Throws ModuleLoadError.
 */
export async function loadTestModule(path: string): Promise<TestModule> {
  if (!/\.[cm]?[jt]s$/.test(path))
    throw new ModuleLoadError(`${path} does not load: Node needs its extension in lower case, so rename the file`);
  let module: Readonly<Record<string, unknown>>;
  try {
    module = (await import(pathToFileURL(resolve(path)).href)) as Readonly<Record<string, unknown>>;
  } catch (error) {
    throw new ModuleLoadError(`${path} does not load: ${reasonOf(error)}`, { cause: error });
  }
  const { settings = {}, tests, ...others } = module;
  const stranger = Object.keys(settings as Settings).find((key) => !key.startsWith('plugin.'));
  if (stranger !== undefined)
    throw new ModuleLoadError(`${path}: the setting ${stranger} must be called plugin.NAME.KEY`);
  const listed = Object.values(typeof tests === 'function' ? others : { ...others, tests }).flat();
  const found = [...new Set(listed.filter(isTest))].map(complete);
  if (found.length === 0 && typeof tests !== 'function')
    throw new ModuleLoadError(`${path} exports no test: export what defineTest returns`);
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

/** One that an earlier version of `defineTest` made does not know of faults. */
function complete(test: Test): Test {
  const added: Partial<Test> = { faults: [] };
  return { ...added, ...test };
}

function reasonOf(error: unknown): string {
  const { code, message } = error as Partial<NodeJS.ErrnoException>;
  if (code === 'ERR_UNKNOWN_FILE_EXTENSION')
    return "this Node reads no TypeScript: compile it, or set NODE_OPTIONS='--import tsx' with tsx installed";
  if (/Cannot use import statement|Unexpected token 'export'/.test(message ?? ''))
    return 'it has import and export, and its package.json says CommonJS: call it .mjs, or set "type": "module" there';
  if (code === 'ERR_MODULE_NOT_FOUND') return (message ?? '').replace(/ imported from .*/, '');
  return (message ?? String(error)).split('\n')[0] ?? '';
}
