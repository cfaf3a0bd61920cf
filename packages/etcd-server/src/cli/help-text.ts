import type { Flag } from './flag.js';

const width = 100;

/** One entry of a help text: a flag or command, and its description. */
export type HelpEntry = readonly [syntax: string, description: string];

/** Formats a titled list, with each description indented below its flag or command. */
export function helpSection(title: string, entries: readonly HelpEntry[]): string {
  const lines = entries.flatMap(([syntax, description]) => [`  ${syntax}`, wrap(description, 6)]);
  return [`${title}:`, ...lines].join('\n');
}

/** Breaks a paragraph into lines of at most 100 columns, each indented by `indent` spaces. */
export function wrap(paragraph: string, indent = 0): string {
  const lines: string[] = [];
  for (const word of paragraph.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(' '.repeat(indent) + word);
  }
  return lines.join('\n');
}

/** Joins the blocks of a help text with blank lines. */
export function helpText(...blocks: readonly string[]): string {
  return `${blocks.join('\n\n')}\n`;
}

/** Formats the flags by group, and then the names of those without effect. */
export function flagSections(
  groups: Readonly<Record<string, Readonly<Record<string, Flag>>>>,
  idleNames: readonly string[] = [],
): string[] {
  const idle = idleNames.map((name) => `--${name}`);
  const sections = Object.entries(groups).map(([title, group]) =>
    helpSection(title, Object.entries(group).map(entryOf)),
  );
  if (idle.length === 0) return sections;
  return [...sections, `Accepted for compatibility with etcd, without effect:\n${wrap(idle.sort().join(' '), 2)}`];
}

function entryOf([name, flag]: readonly [string, Flag]): HelpEntry {
  const showsDefault = flag.default !== '' && flag.default !== 'false';
  const syntax = `${flag.short === undefined ? '' : `-${flag.short}, `}--${name} ${flag.placeholder}`.trimEnd();
  return [syntax + (showsDefault ? `  (default: ${flag.default})` : ''), flag.help];
}
