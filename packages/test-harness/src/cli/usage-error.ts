import { messageOf } from '@tikv-client/runtime/internal';
import { TextFileError } from '@tikv-client/text-file';
import { SettingsError } from '../config/settings-error.js';
import { RecordError } from '../data/key-values/record-error.js';
import { ModuleLoadError } from '../plugin/load-module.js';
import { PluginPathError } from '../plugin/python/find-python-files.js';
import { PythonMissingError } from '../plugin/python/python-process.js';
import { PluginLoadError } from '../plugin/python/run-python-file.js';
import { SelectionError } from '../run/tests/select-tests.js';
import { ServerStartError } from '../target/faults/started-server.js';
import { UnreachableError } from '../target/unreachable-error.js';

/** The command line is invalid. The message says how to correct it. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** Whether the user can correct this error. The program then prints only its message and exits with code 2. */
export function isUsageError(error: unknown): error is Error {
  return [
    UsageError,
    SettingsError,
    SelectionError,
    ModuleLoadError,
    PluginLoadError,
    PluginPathError,
    PythonMissingError,
    RecordError,
    TextFileError,
    UnreachableError,
    ServerStartError,
  ].some((kind) => error instanceof kind);
}

/** Describes the error that ended a command. */
export function describeFailure(error: unknown): string {
  return isUsageError(error) ? error.message : `unexpected error: ${messageOf(error)}`;
}
