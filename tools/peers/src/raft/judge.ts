import { createPerformer } from '@tikv-client/raft/rafttest';
import { parseScript, ScriptMismatchError } from '@tikv-client/simulator';
import { readFileSync } from 'node:fs';
import { difference } from './difference.js';

/** Runs one of etcd's Raft scripts on our Raft. Returns the first difference, or undefined if there is none. */
export async function judgeScript(file: string): Promise<string | undefined> {
  let where = file;
  try {
    for (const section of parseScript(readFileSync(file, 'utf8'), { name: file })) {
      const perform = createPerformer(section.commands[0]?.name ?? '');
      await section.run((command) => {
        where = `${file}:${command.line} ${command.name}`;
        return perform(command);
      });
    }
    return undefined;
  } catch (error) {
    if (!(error instanceof ScriptMismatchError))
      return `${where}: ${error instanceof Error ? error.message : String(error)}`;
    return `${where}: expected is -, printed +\n${difference(error.expected, error.actual)}`;
  }
}
