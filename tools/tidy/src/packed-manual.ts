import { posix } from 'node:path';
import { linksOf, replaceLinks, resolveLink } from './markdown.js';

/**
 * Returns the Markdown to publish with the package in `folder`, by path inside the package. The README's links to the
 * rest of the repository would be dead in `node_modules`, so they are rewritten.
 *
 * With `baseUrl`, where the repository can be browsed, they become URLs. Without it, the manual pages that the README
 * links to are copied to `dist/`, and a link to anything else becomes text that names the path in the repository.
 */
export function packedManual(
  files: ReadonlyMap<string, string>,
  folder: string,
  baseUrl?: string,
): Map<string, string> {
  const exists = (path: string) => files.has(path);
  const readme = `${folder}/README.md`;
  const packed = new Map([[readme, 'README.md']]);
  for (const { target } of baseUrl === undefined ? linksOf(files.get(readme) ?? '') : []) {
    const path = resolveLink(readme, target, exists)?.path ?? '';
    if (/^docs\/.*\.md$/.test(path)) packed.set(path, `dist/${path}`);
  }

  const rewrite = (page: string, packedPage: string) =>
    replaceLinks(files.get(page) ?? '', ({ text, target }) => {
      const destination = resolveLink(page, target, exists);
      if (destination === undefined || destination.path === page) return undefined;
      const { path, anchor } = destination;
      const hash = anchor === undefined ? '' : `#${anchor}`;
      // A package publishes its own `docs` folder.
      const copy = path.startsWith(`${folder}/docs/`) ? path.slice(folder.length + 1) : packed.get(path);
      if (copy !== undefined) return `[${text}](${posix.relative(posix.dirname(packedPage), copy)}${hash})`;
      return baseUrl === undefined ? `${text} (\`${path}\` in the repository)` : `[${text}](${baseUrl}/${path}${hash})`;
    });
  return new Map([...packed].map(([page, packedPage]) => [packedPage, rewrite(page, packedPage)]));
}
