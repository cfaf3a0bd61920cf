import { ScheduleSyntaxError } from '../syntax/parse-schedule.js';
import type { Block } from './blocks.js';
import { classifyLine } from './classify-line.js';
import { isDirective } from './mysqltest.js';
import { sqlShape } from './sql-shape.js';
import { outputAt } from './terminal-output.js';

const programs =
  /^(?:go|golang|java|kotlin|scala|py|python|js|javascript|ts|typescript|rust|c|cpp|c\+\+|csharp|ruby|php|perl|lua|diff)$/;
const configuration = /^(?:toml|ya?ml|ini|cnf|conf|json|xml|properties)$/;
const shells = /^(?:sh|bash|zsh|shell|console)$/;
/** Patterns that identify a block as something other than SQL, each with its description. */
const signs: readonly (readonly [what: string, line: RegExp])[] = [
  ['program code', /^(?:package \w+$|func \w|def \w+\(|import [("\w.]+$|#include |public (?:class|static) )/],
  ['version information', /^Release Version:/],
  [
    'a server log',
    /^(?:\[?\d{4}[-/]\d\d[-/]\d\d[ T]\d|\*\*\* \(\d\) TRANSACTION|LATEST DETECTED DEADLOCK|goroutine \d)/,
  ],
];

/**
 * Returns why a fenced code block of a pasted bug report is skipped, or undefined if it is read line by line. A block
 * is skipped for its tag alone only if the tag names a programming or configuration language. Other tags are
 * unreliable: transcripts of `mysql` are often tagged `shell`, and version output is often tagged `sql`.
 */
export function reasonToSkip({ language, lines }: Block): string | undefined {
  if (programs.test(language)) return 'program code';
  if (configuration.test(language)) return 'configuration';
  const texts = lines.map(({ text }) => text.trim());
  if (texts.some((text) => /^\w+=[*!]?# /.test(text))) return 'a PostgreSQL transcript';
  const script = lines.find(({ text }) => /^(?:\$ )?(?:mysql|mariadb) (?:.* )?(?:-e ?|--execute|<)/.test(text.trim()));
  if (script !== undefined && !/version/i.test(script.text))
    throw new ScheduleSyntaxError(
      script.line,
      'this shell command runs SQL; replace it with its statements and their session, or delete it',
    );
  const classes = texts.map((text) => classifyLine(text, false));
  const statements = classes.filter((one) => one.type === 'sql');
  if (statements.some(({ label, hasPrompt, rest }) => (hasPrompt || label !== undefined) && sqlShape(rest) !== 'none'))
    return undefined;
  const first = classes.findIndex(({ type }) => type === 'sql');
  const sign = signs.find(([, line]) => texts.slice(0, first < 0 ? undefined : first).some((text) => line.test(text)));
  if (sign !== undefined) return sign[0];
  const isRead = (text: string, at: number): boolean =>
    classes[at]?.type === 'heading' || classes[at]?.type === 'columns' || isDirective(text);
  if (first >= 0 || texts.some(isRead)) return undefined;
  if (shells.test(language) || classes.some(({ type }) => type === 'shell')) return 'shell commands';
  if (texts.some((text) => /^[\w ]*version\b.*\d/i.test(text))) return 'version information';
  // Mistyped SQL, or SQL in a layout that is not supported, must be rejected and not skipped.
  if (texts.some((text) => /;['"]?$|\b(?:select .* from|insert into|update \S+ set|delete from)\b/i.test(text)))
    return texts.some((text) => /^(?:error|panic)\b/i.test(text)) ? 'an error message' : undefined;
  const start = texts.findIndex((text) => text !== '');
  if (outputAt(lines, start) !== undefined && classes.every((_, at) => /^(?:$|[+|*]|\w)/.test(texts[at] ?? '')))
    return undefined;
  return texts.some((text) => /^\[[\w.-]+\]$|^[\w.-]+ *= *\S/.test(text)) ? 'configuration' : 'a block without SQL';
}
