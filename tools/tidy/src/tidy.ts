import { isSource } from './repository.js';
import type { Problem, Repository } from './repository.js';
import { checkBans } from './rules/bans.js';
import { checkCitations } from './rules/citations.js';
import { checkFloors } from './rules/floors.js';
import { checkLayering } from './rules/layering.js';
import { checkLinks } from './rules/links.js';
import { checkRanges } from './rules/ranges.js';
import { checkStructure } from './rules/structure.js';
import { checkText } from './rules/text.js';
import { parse } from './source-facts.js';

/** Checks a repository against all rules. Returns the findings sorted by file and line. */
export function tidy(repository: Repository): Problem[] {
  const inMembers = /^(packages|tools|e2e|examples)\//;
  const sources = [...repository.files]
    .filter(([path]) => isSource(path) && inMembers.test(path))
    .map(([path, text]) => parse(path, text));
  const problems = [
    ...checkLayering(repository, sources),
    ...checkRanges(repository, sources),
    ...checkFloors(repository, sources),
    ...checkStructure(repository),
    ...checkText(repository),
    ...checkLinks(repository),
    ...checkCitations(repository),
    ...sources.flatMap(checkBans),
  ];
  return problems.sort((a, b) => (a.file < b.file ? -1 : a.file > b.file ? 1 : (a.line ?? 0) - (b.line ?? 0)));
}

/** Formats a finding as `file:line: message [rule]`, which editors can follow. */
export function formatProblem({ rule, file, line, message }: Problem): string {
  return `${file}${line === undefined ? '' : `:${line}`}: ${message} [${rule}]`;
}
