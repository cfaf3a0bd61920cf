import type { SqlServer } from '@tikv-client/sql-session';
import type { TestResult } from '@tikv-client/sql-test';
import { schemaNameOf } from '@tikv-client/sql-test/internal';
import { PluginLoadError, runPythonFile } from '../../plugin/python/run-python-file.js';
import type { PythonRunDeps, PythonRunOptions } from '../../plugin/python/run-python-file.js';
import type { PythonFile } from '../../plugin/python/find-python-files.js';
import type { Job } from './job.js';

export interface PythonJobOptions extends Omit<PythonRunOptions, 'signal' | 'server' | 'selects' | 'schemaOf'> {
  /** What handlers of a file get their connections from, asked for in each round. Absent: mock connections. */
  readonly openServer?: (() => SqlServer) | undefined;
  readonly selects: (handler: string) => boolean;
  /** Draws what keeps the schema of a handler apart from those of other runs. */
  readonly runTag: () => string;
}

/**
 * A file of handlers as a job. One that was found in a folder and holds none is skipped, one that does not load there has failed, and the
 * others run; one that was named is refused.
 */
export function pythonJob({ path, found }: PythonFile, options: PythonJobOptions, deps: PythonRunDeps): Job {
  // In a schema that somebody named, files would find each other's tables.
  const isShared = options.openServer !== undefined && options.context.database !== null;
  let hurtsServer = false;
  return {
    id: path,
    exclusive: isShared ? true : 'partly',
    async *run(signal, _round, isAlone) {
      if (isAlone && !isShared && !hurtsServer) return;
      const selects: PythonRunOptions['selects'] = (handler, faults) => {
        if (!options.selects(handler)) return false;
        hurtsServer ||= faults.length > 0;
        return isShared || faults.length > 0 === isAlone;
      };
      const server = options.openServer?.();
      const tag = server === undefined || isShared ? undefined : options.runTag();
      const schemaOf = tag === undefined ? undefined : (handler: string) => schemaNameOf(nameOf(path, handler), tag);
      try {
        yield* runPythonFile(path, { ...options, server, selects, schemaOf, signal }, deps);
      } catch (error) {
        // While a file is loaded there is nothing to tell of it yet.
        if (signal.aborted) return;
        if (!(found && error instanceof PluginLoadError)) throw error;
        yield withoutHandlers(path, error, deps.clock);
      }
    },
  };
}

/** `LostUpdate` of `test_stock.py` works in `th_stocklostupdate_k3x9q0ab`. */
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
      ? { outcome: 'skipped', reason: 'it holds no handler' }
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
