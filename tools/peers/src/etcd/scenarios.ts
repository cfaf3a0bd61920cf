import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** One server's output for each scenario of a list, by scenario name. */
export type Transcript = ReadonlyMap<string, string>;

/** Splits a list, or its output, at the lines `= name`. */
export function splitScenarios(text: string): Transcript {
  const scenarios = new Map<string, string>();
  for (const part of `\n${text}`.split('\n= ').slice(1)) {
    const end = part.indexOf('\n');
    scenarios.set(end < 0 ? part : part.slice(0, end), end < 0 ? '' : part.slice(end + 1).trimEnd());
  }
  return scenarios;
}

/** Describes the first line in which two outputs differ. Undefined if they are equal. */
export function firstDifference(theirs: string, ours: string | undefined): string | undefined {
  if (ours === undefined) return 'ours did not run it';
  const theirLines = theirs.split('\n');
  const ourLines = ours.split('\n');
  for (let place = 0; place < Math.max(theirLines.length, ourLines.length); place += 1) {
    if (theirLines[place] === ourLines[place]) continue;
    const request = theirLines.slice(0, place + 1).findLast((line) => line.startsWith('> ')) ?? '';
    return `${request}\n    etcd: ${theirLines[place] ?? 'nothing'}\n    ours: ${ourLines[place] ?? 'nothing'}`;
  }
  return undefined;
}

export function scriptsIn(folder: string): readonly string[] {
  const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));
  return names.sort().map((name) => join(folder, name));
}

/** Returns the rules that no scenario cites in a line `# rule, rule`, and the citations of unknown rules. */
export function uncitedRules(folders: readonly string[], rulesFile: string): { id: string; detail: string }[] {
  const rules = Object.keys(JSON.parse(readFileSync(rulesFile, 'utf8')) as Record<string, string>);
  const lines = folders.flatMap(scriptsIn).flatMap((file) => readFileSync(file, 'utf8').split('\n'));
  const cited = new Set(lines.filter((line) => line.startsWith('# ')).flatMap((line) => line.slice(2).split(', ')));
  return [
    ...rules.filter((rule) => !cited.has(rule)).map((id) => ({ id, detail: 'no scenario cites this rule' })),
    ...[...cited].filter((rule) => !rules.includes(rule)).map((id) => ({ id, detail: 'there is no such rule' })),
  ];
}
