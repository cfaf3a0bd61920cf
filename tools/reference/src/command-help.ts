import { execFileSync } from 'node:child_process';

/** What a built command prints for `--help`, as a Markdown code block. Its environment is empty, so the text is reproducible. */
export function helpBlock(program: string, subcommand: readonly string[]): string {
  const help = execFileSync(process.execPath, [program, ...subcommand, '--help'], { encoding: 'utf8', env: {} });
  return ['```text', help.replaceAll(/ +$/gm, '').trim(), '```'].join('\n');
}
