import type { OptionDoc } from './docstrings.js';

/**
 * A Markdown table of options. Deprecated ones, and those in `omitted`, are left out.
 *
 * @throws Error if an option has no description.
 */
export function optionTable(options: readonly OptionDoc[], omitted: readonly string[] = []): string {
  const rows = options
    .filter(({ name, deprecated }) => !deprecated && !omitted.includes(name))
    .map(({ name, description, fallback, required }) => {
      if (description === '') throw new Error(`the option ${name} has no docstring`);
      return `| \`${name}\` | ${required ? 'Required' : defaultCell(fallback ?? '')} | ${cell(description)} |`;
    });
  return ['| Option | Default | Meaning |', '| --- | --- | --- |', ...rows].join('\n');
}

function defaultCell(text: string): string {
  if (/^(true|false|'[^']*'|\[\]|\{\})$/.test(text)) return `\`${text}\``;
  if (/^\d+$/.test(text)) return BigInt(text).toLocaleString('en-US');
  return cell(text.replace(/^[a-z](?=[a-z]*\b)/, (initial) => initial.toUpperCase()));
}

function cell(text: string): string {
  return text
    .replaceAll(/\{@link\s+([^\s}]+)\s*\}/g, '`$1`')
    .replaceAll(/\s*\n\s*/g, ' ')
    .replaceAll('|', '\\|');
}
