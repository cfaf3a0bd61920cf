import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import { afterAll } from 'vitest';
import { runHarness } from '../../src/cli/run-harness.js';
import { isUsageError } from '../../src/cli/usage-error.js';

/** In a command line this path is taken literally, because it may contain spaces or `@`. */
const packages = join(import.meta.dirname, '../../..');

export interface Ended {
  readonly code: number;
  readonly lines: readonly string[];
}

export interface Program {
  /** This test file's temporary directory. `@` in a command line is replaced with its path. */
  readonly folder: string;
  readonly write: (name: string, text: string | Uint8Array) => void;
  /** The lines that the last call wrote to standard error. */
  readonly statusLines: readonly string[];
  /**
   * Runs a command line in this process. `CLOSED` represents a free loopback port, both in the command line and in
   * error messages.
   */
  readonly call: (
    words: string,
    environment?: Readonly<Record<string, string>>,
    signal?: AbortSignal,
  ) => Promise<Ended>;
}

/** Call it once per test file. The directory is deleted after that file's tests. */
export function programInFolder(): Program {
  const folder = mkdtempSync(join(tmpdir(), 'harness-cli-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const statusLines: string[] = [];
  return {
    folder,
    statusLines,
    write: (name, text) => writeFileSync(join(folder, name), text),
    async call(words, environment = {}, signal = new AbortController().signal) {
      const lines: string[] = [];
      statusLines.length = 0;
      const port = words.includes('CLOSED') ? String((await freePorts(1))[0]) : undefined;
      const args = words
        .replaceAll(packages, '\0')
        .split(' ')
        .map((word) =>
          word
            .replace('@', `${folder}/`)
            .replace('CLOSED', port ?? '')
            .replaceAll('\0', () => packages),
        );
      const print = (line: string): void => void lines.push(line);
      const printStatus = (line: string): void => void statusLines.push(line);
      try {
        return { code: await runHarness(args, { print, printStatus, environment, signal, interactive: false }), lines };
      } catch (error) {
        if (!isUsageError(error)) throw error;
        const message = port === undefined ? error.message : error.message.replaceAll(`:${port}`, ':CLOSED');
        return { code: 2, lines: message.split('\n') };
      }
    },
  };
}
