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
