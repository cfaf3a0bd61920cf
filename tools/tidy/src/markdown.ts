import { posix } from 'node:path';

/** An inline link, `[text](target)`. `line` counts from 1. */
export interface Link {
  readonly text: string;
  readonly target: string;
  readonly line: number;
}

/** Where a relative link points: a path from the repository root, and the anchor without its `#`. */
export interface Destination {
  readonly path: string;
  readonly anchor: string | undefined;
}

// A code span comes first, so that link syntax inside it is not taken for a link.
const codeSpanOrLink = /(`+)(?:(?!\1).)+\1|\[((?:`[^`]*`|[^\]`])*)\]\(([^)\s]+)\)/gs;

/** The inline links outside code. */
export function linksOf(markdown: string): Link[] {
  const links: Link[] = [];
  replaceLinks(markdown, (link) => void links.push(link));
  return links;
}

/** Replaces each inline link outside code with the Markdown that `replace` returns. `undefined` keeps the link. */
export function replaceLinks(markdown: string, replace: (link: Link) => string | undefined): string {
  let firstLine = 1;
  const blocks = blocksOf(markdown).map(({ text: block, isCode }) => {
    const start = firstLine;
    firstLine += block.split('\n').length;
    if (isCode) return block;
    return block.replace(
      codeSpanOrLink,
      (whole, _ticks: unknown, text: string, target: string | undefined, offset: number) => {
        if (target === undefined) return whole;
        return replace({ text, target, line: start + block.slice(0, offset).split('\n').length - 1 }) ?? whole;
      },
    );
  });
  return blocks.join('\n');
}

/** The anchors of a page's headings. A repeated heading gets `-1`, `-2` and so on. */
export function anchorsOf(markdown: string): ReadonlySet<string> {
  const anchors = new Set<string>();
  for (const { text } of blocksOf(markdown).filter(({ isCode }) => !isCode)) {
    for (const [, heading = ''] of text.matchAll(/^#{1,6} +(.*)$/gm)) {
      const slug = slugOf(replaceLinks(heading, (link) => link.text));
      let anchor = slug;
      for (let n = 1; anchors.has(anchor); n++) anchor = `${slug}-${n}`;
      anchors.add(anchor);
    }
  }
  return anchors;
}

/** The anchor that GitHub and GitLab give a heading. */
export function slugOf(heading: string): string {
  return heading
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');
}

/** Resolves a link on `page`. A folder with a README resolves to that README. Returns `undefined` for a URL. */
export function resolveLink(page: string, target: string, exists: (path: string) => boolean): Destination | undefined {
  if (/^[a-z]+:/.test(target)) return undefined;
  const [relative = '', anchor] = target.split('#');
  if (relative === '') return { path: page, anchor };
  const path = posix.join(posix.dirname(page), relative).replace(/\/$/, '');
  const readme = posix.join(path, 'README.md');
  return { path: exists(readme) ? readme : path, anchor };
}

/** Splits a page into fenced code blocks and paragraphs. Joining them with line breaks restores the page. */
function blocksOf(markdown: string): { text: string; isCode: boolean }[] {
  const blocks: { text: string; isCode: boolean }[] = [];
  let openFence: string | undefined;
  for (const line of markdown.split('\n')) {
    const fence = /^\s*(`{3,})[^`]*$/.exec(line)?.[1];
    const isCode = openFence !== undefined || fence !== undefined;
    if (openFence === undefined) openFence = fence;
    else if (line.trim() === openFence) openFence = undefined;
    const last = blocks.at(-1);
    if (last?.isCode === isCode && line !== '') last.text += `\n${line}`;
    else blocks.push({ text: line, isCode });
  }
  return blocks;
}
