import { parseScript } from '@tikv-client/simulator';
import { readFileSync } from 'node:fs';
import { difference } from './difference.js';
import type { EtcdRaft, Outcome, ScriptLine } from './etcd-raft.js';
import { randomScript } from './random-script.js';

/**
 * A panic of etcd's raft that does not count as a difference: it panics when a leader transfer request is forwarded
 * more than once, while ours forwards it.
 */
const robustWhere = /^term should not be set when sending MsgTransferLeader/;

export interface RandomRun {
  /** The difference in the output of etcd's raft, with the script that reproduces it. */
  readonly difference: string | undefined;
  readonly commands: number;
}

/** Runs the random script of a seed on our Raft and on etcd's, and compares the output. */
export async function compareRandomScript(etcd: EtcdRaft, seed: number, length: number): Promise<RandomRun> {
  const { lines, outcomes } = randomScript(seed, length);
  return { difference: firstDifference(lines, outcomes, await etcd.perform(lines)), commands: lines.length };
}

/** Compares the expected output of one of our scripts with the output of etcd's raft. */
export async function compareScriptFile(etcd: EtcdRaft, file: string): Promise<string | undefined> {
  const commands = parseScript(readFileSync(file, 'utf8'), { name: file }).flatMap((section) => section.commands);
  const lines = commands.map(({ name, args, input }) => {
    const words = args
      .inOrder()
      .map((arg) => (arg.values.length === 0 ? arg.name : `${arg.name}=(${arg.values.join(',')})`));
    return { line: [name, ...words].join(' '), input };
  });
  const expected = commands.map((command) => ({ output: command.expected }));
  return firstDifference(lines, expected, await etcd.perform(lines));
}

function firstDifference(
  lines: readonly ScriptLine[],
  ours: readonly Outcome[],
  theirs: readonly Outcome[],
): string | undefined {
  for (const [at, { line, input }] of lines.entries()) {
    const [our, their] = [ours[at], theirs[at]];
    if (their !== undefined && 'aborted' in their && robustWhere.test(their.aborted)) return undefined;
    if (our !== undefined && their !== undefined && 'aborted' in our && 'aborted' in their) return undefined;
    const [ourText, theirText] = [textOf(our), textOf(their)];
    if (ourText === theirText) continue;
    const before = lines
      .slice(0, at)
      .map((each) => `${each.line}\n${each.input === '' ? '' : `${each.input}\n`}----\n\n`);
    return `${before.join('')}${line}\n${input}\n---- etcd's is -, ours +\n${difference(theirText, ourText)}`;
  }
  return undefined;
}

function textOf(outcome: Outcome | undefined): string {
  if (outcome === undefined) return 'nothing';
  return 'output' in outcome ? outcome.output.replace(/\n$/, '') : `aborted: ${outcome.aborted}`;
}
