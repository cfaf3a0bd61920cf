import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { launch } from '../../runner/launch.js';
import type { ServerProcess } from '../../runner/launch.js';

/**
 * Starts a `pd-server` or `tikv-server` with its data in the folder `base`, beside `base.toml` and `base.log`.
 * `onCrash` receives the cause of an unrequested exit, with the fatal line of the log.
 */
export function launchRealServer(
  [program, ...flags]: readonly [string, ...string[]],
  base: string,
  config: string,
  onCrash: (crash: string) => void,
): ServerProcess {
  const logFile = `${base}.log`;
  writeFileSync(`${base}.toml`, config);
  return launch([program, `--config=${base}.toml`, `--data-dir=${base}`, ...flags], {
    logFile,
    onCrash: (cause) => onCrash(`${basename(program)} ${cause}: ${fatalLine(logFile)}`),
  });
}

function fatalLine(logFile: string): string {
  const lines = readFileSync(logFile, 'utf8').trimEnd().split('\n');
  return (lines.findLast((line) => line.includes('[FATAL]')) ?? lines.at(-1) ?? '').slice(0, 400);
}
