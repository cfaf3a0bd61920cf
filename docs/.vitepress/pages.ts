import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { linksOf, replaceLinks, resolveLink } from '../../tools/tidy/src/markdown.js';
import { isImage } from '../../tools/tidy/src/repository.js';

type Files = ReadonlyMap<string, string>;

const index = 'docs/README.md';

/**
 * Copies the manual into `folder` in the site's layout. Starting from the index, it follows links, so the site also
 * has the root pages, the package READMEs, the images and a page for each source file that the manual links to.
 */
export function writePages(root: string, files: Files, folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  const paths = new Set([index]);
  const pageOf = (path: string, markdown: string) =>
    replaceLinks(markdown.replace(/^<!--.*-->\n/gm, ''), ({ text, target }) => {
      const destination = resolveLink(path, target, (other) => files.has(other));
      if (destination === undefined) return undefined;
      if (!files.has(destination.path)) return text;
      paths.add(destination.path);
      return `[${text}](/${sitePathOf(destination.path)}${destination.anchor ? `#${destination.anchor}` : ''})`;
    });
  for (const path of paths) {
    const text = files.get(path) ?? '';
    const file = join(folder, sitePathOf(path));
    mkdirSync(dirname(file), { recursive: true });
    if (isImage(path)) copyFileSync(join(root, path), file);
    else writeFileSync(file, path.endsWith('.md') ? pageOf(path, text) : listingOf(path, text));
  }
}

/** The sidebar mirrors the index: a group for each `##` section, an entry for each table row that starts with a link. */
export function sidebarOf(files: Files): DefaultTheme.SidebarItem[] {
  const [, ...sections] = (files.get(index) ?? '').split(/^## /m);
  return sections.map((section) => {
    const [title = '', ...lines] = section.split('\n');
    const links = lines.filter((line) => line.startsWith('| [')).flatMap((row) => linksOf(row).slice(0, 1));
    const items = links.map(({ text, target }) => {
      const path = resolveLink(index, target, (other) => files.has(other))?.path;
      return { text: text.replaceAll('`', ''), link: path === undefined ? target : `/${sitePathOf(path)}` };
    });
    return { text: title, collapsed: false, items };
  });
}

function sitePathOf(path: string): string {
  if (!path.endsWith('.md') && !isImage(path)) return `source/${path.replaceAll('.', '-')}.md`;
  if (path === 'README.md') return 'overview.md';
  // VitePress ignores folders whose names begin with a dot.
  return path.replace(/^(docs\/|\.)/, '').replace(/README\.md$/, 'index.md');
}

function listingOf(path: string, source: string): string {
  const fence = '`'.repeat(5);
  return `---\nsearch: false\n---\n\n# ${path}\n\n${fence}${extname(path).replace(/^\.[cm]?(?=[jt]s$)|^\./, '')}\n${source}\n${fence}\n`;
}
