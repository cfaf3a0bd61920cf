import { parseRecording, RecordingError } from '@tikv-client/sql-session';
import type { Recording } from '@tikv-client/sql-session';
import { UsageError } from './io.js';
import { readUserFile, resultLimits } from './read-files.js';

/** The recording that `--target replay:FILE` names. Throws UsageError. */
export function readRecording(file: string): Recording {
  const text = readUserFile('--target: ', file, resultLimits);
  try {
    return parseRecording(text);
  } catch (error) {
    if (!(error instanceof RecordingError)) throw error;
    throw new UsageError(`--target: ${file}: ${error.message}`, { cause: error });
  }
}
