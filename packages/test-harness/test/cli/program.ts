import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { isWrongCall } from '../../src/cli/io.js';
import { parseFlags } from '../../src/cli/parse-flags.js';

export interface Ended {
  readonly code: number;
  readonly lines: readonly string[];
}

export interface Program {
  /** Of this test file alone; `@` stands for it in words. */
  readonly folder: string;
  readonly write: (name: string, text: string | Uint8Array) => void;
  /** What the last call wrote to standard error. */
  readonly said: readonly string[];
  /** What the program does with these words, without a process of its own. */
  readonly call: (
    words: string,
    environment?: Readonly<Record<string, string>>,
    signal?: AbortSignal,
  ) => Promise<Ended>;
}

/** To be called once in a test file: the folder is deleted after its tests. */
export function programInFolder(): Program {
  const folder = mkdtempSync(join(tmpdir(), 'harness-cli-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const said: string[] = [];
  return {
    folder,
    said,
    write: (name, text) => writeFileSync(join(folder, name), text),
    async call(words, environment = {}, signal = new AbortController().signal) {
      const lines: string[] = [];
      said.length = 0;
      try {
        const request = await parseFlags(words.split(' ').map((word) => word.replace('@', `${folder}/`)));
        if (request.kind === 'exit') return { code: request.code, lines: request.text.trim().split('\n') };
        if (request.kind !== 'command') throw new Error(request.kind);
        const print = (line: string): void => void lines.push(line);
        const say = (line: string): void => void said.push(line);
        const code = await request.begin({ print, say, environment, signal, interactive: false });
        return { code, lines };
      } catch (error) {
        if (isWrongCall(error)) return { code: 2, lines: error.message.split('\n') };
        throw error;
      }
    },
  };
}
