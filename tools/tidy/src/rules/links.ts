import { anchorsOf, linksOf, resolveLink } from '../markdown.js';
import type { Problem, Repository } from '../repository.js';

const rule = 'links';

/** Every relative link in a Markdown file points to a file, folder or heading that exists. URLs are not fetched. */
export function checkLinks({ files }: Pick<Repository, 'files'>): Problem[] {
  const paths = [...files.keys()];
  const problems: Problem[] = [];
  for (const file of paths.filter((path) => path.endsWith('.md'))) {
    for (const { target, line } of linksOf(files.get(file) ?? '')) {
      const destination = resolveLink(file, target, (path) => files.has(path));
      if (destination === undefined) continue;
      const { path, anchor } = destination;
      if (!files.has(path) && !paths.some((other) => other.startsWith(`${path}/`))) {
        problems.push({ rule, file, line, message: `broken link ${target}: ${path} does not exist` });
      } else if (anchor !== undefined && !anchorsOf(files.get(path) ?? '').has(anchor)) {
        problems.push({ rule, file, line, message: `broken link ${target}: ${path} has no such heading` });
      }
    }
  }
  return problems;
}
