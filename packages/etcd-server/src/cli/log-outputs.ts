import type { Clock } from '@tikv-client/runtime';
import { appendFileSync } from 'node:fs';
import type { CommandProcess } from './command-process.js';
import { RotatedFile } from './log-rotation.js';
import type { LogRotation } from './log-rotation.js';
import { FlagError } from './parse-flags.js';

type Write = (line: string) => void;

/**
 * Returns a function that writes a line to every destination in `--log-outputs`.
 * @throws FlagError if rotation is enabled without exactly one file destination
 */
export function logOutputs(
  written: string,
  rotation: LogRotation | undefined,
  io: Pick<CommandProcess, 'writeOut' | 'writeError'>,
  clock: Pick<Clock, 'now'>,
): Write {
  const names = written.split(',');
  const streams = new Map([
    ['stdout', io.writeOut],
    ['stderr', io.writeError],
    ['default', io.writeError],
    // systemd forwards a service's stderr to the journal.
    ['systemd/journal', io.writeError],
  ]);
  if (rotation !== undefined && names.filter((name) => !streams.has(name)).length !== 1) {
    throw new FlagError('--log-outputs requires a single file path when --log-rotate-config-json is defined');
  }
  const outputs = new Set(names.map((name) => streams.get(name) ?? fileOutput(name, rotation, clock)));
  return (line) => {
    for (const output of outputs) output(line);
  };
}

function fileOutput(path: string, rotation: LogRotation | undefined, clock: Pick<Clock, 'now'>): Write {
  appendFileSync(path, '');
  const file = rotation && new RotatedFile(path, rotation, clock);
  void file?.tidy();
  return (line) => {
    try {
      // The file is opened for each line, so that it can be moved at any time.
      if (file === undefined) appendFileSync(path, line);
      else file.append(line);
    } catch {
      // A logging failure, such as a full disk, must not fail the operation that is logged.
    }
  };
}
