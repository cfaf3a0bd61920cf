import type { SqlServer } from '@tikv-client/sql-session';
import type { TestResult } from '@tikv-client/sql-test';
import { schemaNameOf } from '@tikv-client/sql-test/internal';
import { PluginLoadError, runPythonFile } from '../../plugin/python/run-python-file.js';
import type { PythonRunDeps, PythonRunOptions } from '../../plugin/python/run-python-file.js';
import type { PythonFile } from '../../plugin/python/find-python-files.js';
import type { Job } from './job.js';

export interface PythonJobOptions extends Omit<PythonRunOptions, 'signal' | 'server' | 'selects' | 'schemaOf'> {
  /** Returns the server for the file's handlers, once per round. Without it, they get mock connections. */
  readonly openServer?: (() => SqlServer) | undefined;
  readonly selects: (handler: string) => boolean;
  /** Generates the random suffix that keeps a handler's schema apart from those of other runs. */
  readonly runTag: () => string;
}

/**
 * Wraps a Python file as a job. A file that was found in a directory is skipped if it has no handler, and fails if it
 * does not load. If the user named the file, the job throws PluginLoadError in both cases.
 */
export function pythonJob({ path, found }: PythonFile, options: PythonJobOptions, deps: PythonRunDeps): Job {
  // If the user named a schema, all files share it and would see each other's tables, so each file must run alone.
  const isShared = options.openServer !== undefined && options.context.database !== null;
  let injectsFaults = false;
  return {
    id: path,
    exclusive: isShared ? true : 'partly',
    async *run(signal, _round, isAlone) {
      if (isAlone && !isShared && !injectsFaults) return;
      const selects: PythonRunOptions['selects'] = (handler, faults) => {
        if (!options.selects(handler)) return false;
        injectsFaults ||= faults.length > 0;
        return isShared || faults.length > 0 === isAlone;
      };
      const server = options.openServer?.();
      const tag = server === undefined || isShared ? undefined : options.runTag();
      const schemaOf = tag === undefined ? undefined : (handler: string) => schemaNameOf(nameOf(path, handler), tag);
      try {
        yield* runPythonFile(path, { ...options, server, selects, schemaOf, signal }, deps);
      } catch (error) {
        // A file that is interrupted while loading has no result.
        if (signal.aborted) return;
        if (!(found && error instanceof PluginLoadError)) throw error;
        yield withoutHandlers(path, error, deps.clock);
      }
    },
  };
}

/** Builds the base of a handler's schema name. `LostUpdate` in `test_stock.py` gets `th_stocklostupdate_k3x9q0ab`. */
function nameOf(path: string, handler: string): string {
  const file = path.split('/').at(-1) ?? path;
  return `${file.replace(/\.py$/, '').replace(/^test_/, '')}-${handler}`;
}

function withoutHandlers(path: string, { kind, message }: PluginLoadError, clock: PythonRunDeps['clock']): TestResult {
  return {
    id: path,
    suite: 'python',
    title: path,
    tags: ['python'],
    ...(kind === 'empty'
      ? { outcome: 'skipped', reason: 'the file defines no handler' }
      : { outcome: 'failed', reason: message, failure: { kind: 'error', message, steps: [] } }),
    assertions: 0,
    steps: [],
    notes: [],
    statements: [],
    statementsLeftOut: 0,
    seed: '',
    startedAt: clock.now(),
    durationMs: 0,
  };
}
