import { splitBlocks } from './blocks.js';
import type { Block } from './blocks.js';
import { reasonToSkip } from './classify-block.js';
import { checkCount } from './limits.js';
import { remarkMarker } from './mentions.js';
import type { Token } from './model.js';
import { isDirective } from './mysqltest.js';
import { Position, splitAppendix } from './position.js';
import { recovering, rejectedLine } from './problems.js';
import type { Reject } from './problems.js';
import { readLines, withPlainSpaces } from './read-lines.js';
import type { LineOptions } from './read-lines.js';
import { readTable } from './read-table.js';
import { changesConnection, opensTransaction } from './sql-shape.js';
import { outputAt } from './terminal-output.js';

/**
 * Splits a pasted bug report into blocks (fenced code, tables and the text between them), and tokenizes each block
 * according to its kind.
 */
export function tokenize(paste: string, reject: Reject): Token[] {
  const { blocks, appendix } = splitAppendix(splitBlocks(paste));
  const position = new Position();
  const isMysqltest = blocks.some(({ lines }) => lines.some(({ text }) => isDirective(withPlainSpaces(text).trim())));
  let statements = 0;
  const tokens = blocks.flatMap((block, at) => {
    const read = recovering(
      reject,
      () => readBlock(block, { isMysqltest, isAboveCode: blocks[at + 1]?.kind === 'fenced', position, reject }),
      () => [rejectedLine(block.lines[0]?.line ?? 0)],
    );
    for (const { type, line } of read) if (type === 'statement') checkCount('statements', ++statements, line);
    return read;
  });
  if (appendix !== undefined) tokens.push({ type: 'ignored', ...appendix, reason: 'the version, and what follows it' });
  return isMysqltest ? withDefaultConnection(tokens) : tokens;
}

function readBlock(block: Block, options: Omit<LineOptions, 'isProse'> & { readonly position: Position }): Token[] {
  const { position, reject } = options;
  const { kind, lines } = block;
  const [line, until] = [lines[0]?.line ?? 0, lines.at(-1)?.line ?? 0];
  if (kind === 'table') {
    const tokens = readTable(block, reject);
    for (const token of tokens) if (token.type === 'statement') position.passStatement(token.label);
    return tokens;
  }
  if (kind === 'html-comment')
    return [{ type: 'ignored', line, until, reason: 'an HTML comment' }, ...skippedText(block)];
  if (kind !== 'fenced') return readLines(lines, { ...options, isProse: kind === 'prose' });
  const reason = reasonToSkip({ ...block, lines: lines.map((one) => ({ ...one, text: withPlainSpaces(one.text) })) });
  // Among the results, an error or a grid counts whatever the block's tag is, and whatever else the block holds.
  const hasOutput = (): boolean => lines.slice(0, 10).some((_, at) => outputAt(lines, at)?.result !== undefined);
  if (reason !== undefined && !(position.isAmongResults && !/PostgreSQL|version/.test(reason) && hasOutput()))
    return [
      { type: 'ignored', line, until, reason, mayBeResult: reason !== 'version information' },
      ...(reason === 'a block without SQL' ? skippedText(block) : []),
    ];
  return [
    { type: 'boundary', kind: 'open', line },
    ...readLines(lines, { ...options, isProse: false, isAboveCode: false, isFenced: true }),
    { type: 'boundary', kind: 'close', line: until },
  ];
}

/** Returns the lines of an ignored text block, so that they are also checked for session names. */
function skippedText({ lines }: Block): Token[] {
  return lines.flatMap(({ line, text }): Token[] =>
    text.includes(remarkMarker) ? [] : [{ type: 'text', kind: 'skipped', line, text: text.trim() }],
  );
}

/**
 * A mysqltest script starts on the connection `default`. Its statements count as setup until one opens a transaction or
 * changes connection state.
 */
function withDefaultConnection(tokens: readonly Token[]): Token[] {
  const at = tokens.findIndex(
    (token) =>
      token.type === 'heading' ||
      (token.type === 'statement' && (opensTransaction(token.sql) || changesConnection(token.sql))),
  );
  const first = tokens[at];
  return first?.type === 'statement'
    ? tokens.toSpliced(at, 0, { type: 'heading', line: first.line, session: 'default' })
    : [...tokens];
}
