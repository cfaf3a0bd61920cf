// Tracks which part of a pasted bug report a line is in.
import type { Block } from './blocks.js';
import type { Section, Span } from './model.js';

/** What the reader has passed so far. Below the steps, text that is not SQL cannot hide a step, and is not rejected. */
export class Position {
  #section: Section = 'steps';
  /** The number of `#` in the section's heading, or Infinity for a title without any. */
  #depth = Infinity;
  #hasSteps = false;
  #hasSessions = false;

  /** Whether the steps have ended, and a section of results or of the version has begun. */
  get isAmongResults(): boolean {
    return this.#hasSteps && this.#section !== 'steps';
  }

  get hasSessions(): boolean {
    return this.#hasSessions;
  }

  /** Whether a Markdown heading is inside the current section. */
  isSubheading(text: string): boolean {
    return depthOf(text) > this.#depth;
  }

  enter(section: Section, title: string): void {
    this.#section = section;
    this.#depth = depthOf(title) || Infinity;
  }

  passStatement(label: string | undefined): void {
    this.#hasSteps ||= this.#section === 'steps';
    this.#hasSessions ||= label !== undefined;
  }

  passLabel(): void {
    this.#hasSessions = true;
  }
}

function depthOf(heading: string): number {
  return /^#*/.exec(heading)?.[0].length ?? 0;
}

const actualTitle = /^[#*\s\d.]*What did you see instead/i;
const versionTitle = /^[#*\s\d.]*What (?:is your TiDB version|version of TiDB)/i;

/**
 * Splits off the last question of TiDB's issue template. The version, an analysis and the comments of a copied thread
 * follow it, and their SQL and output are not part of the report.
 */
export function splitAppendix(blocks: readonly Block[]): { blocks: readonly Block[]; appendix: Span | undefined } {
  let hasActual = false;
  for (const [at, block] of blocks.entries()) {
    if (block.kind !== 'prose' && block.kind !== 'plain') continue;
    for (const [place, { line, text }] of block.lines.entries()) {
      hasActual ||= actualTitle.test(text);
      if (!hasActual || !versionTitle.test(text)) continue;
      return {
        blocks: [...blocks.slice(0, at), { ...block, lines: block.lines.slice(0, place) }],
        appendix: { line, until: blocks.at(-1)?.lines.findLast((one) => one.text !== '')?.line ?? line },
      };
    }
  }
  return { blocks, appendix: undefined };
}
