import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Application, Converter, TSConfigReader } from 'typedoc';
import type { MarkdownRenderer } from 'vitepress';
import { documentedEntries } from '../../tools/reference/src/published.js';

/** TypeDoc documents an export on the first page that has it. These packages re-export others, so they come last. */
const reExporters = /^@tikv-client\/(etcd-raft|sql-test|test-harness)\b/;

/** Writes one page per entry point to `siteFolder/api`, from the docstrings, and lists them on the API reference page. */
export async function writeApiPages(root: string, siteFolder: string): Promise<void> {
  // The unscoped `tikv-client` comes first, because most readers want it.
  const entries = documentedEntries(root).toSorted(
    (a, b) => Number(a.specifier[0] === '@') - Number(b.specifier[0] === '@'),
  );
  const conversionOrder = entries.toSorted(
    (a, b) => Number(reExporters.test(a.specifier)) - Number(reExporters.test(b.specifier)),
  );
  const out = join(siteFolder, 'api');
  const options = {
    name: 'API reference',
    entryPoints: conversionOrder.map(({ source }) => source),
    tsconfig: join(root, 'docs/.vitepress/tsconfig.api.json'),
    plugin: ['typedoc-plugin-markdown'],
    out,
    router: 'module',
    flattenOutputFiles: true,
    entryFileName: 'index',
    readme: 'none',
    groupOrder: ['Functions', 'Classes', 'Interfaces', '*'],
    hidePageHeader: true,
    hideBreadcrumbs: true,
    useCodeBlocks: true,
    useCustomAnchors: true,
    parametersFormat: 'table',
    disableSources: true,
    excludeExternals: true,
    excludeInternal: true,
    skipErrorChecking: true,
    // `npm run check` reports missing docstrings, and internal types are not exported on purpose.
    validation: { notExported: false, invalidLink: true, notDocumented: false },
  };
  const app = await Application.bootstrapWithPlugins(options, [new TSConfigReader()]);
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    if (reflection.parent !== context.project) return;
    const source = context.getSymbolFromReflection(reflection)?.declarations?.[0]?.getSourceFile().fileName;
    reflection.name = entries.find((entry) => entry.source === source)?.specifier ?? reflection.name;
  });
  const project = await app.convert();
  if (project === undefined) throw new Error('TypeDoc could not read the sources');
  await app.generateOutputs(project);
  rmSync(join(out, 'index.md'));
  for (const name of readdirSync(out)) {
    // Remove the anchors in table rows, because the site shows HTML as text. Unlink constructors, which have no anchor.
    const page = readFileSync(join(out, name), 'utf8')
      .replaceAll(/<a id="[^"]*"><\/a> ?/g, '')
      .replaceAll(/\[(`constructor`)\]\([^)]*\)/g, '$1');
    writeFileSync(join(out, name), page);
  }
  const links = entries.map(({ specifier }) => `- [${specifier}](/api/${specifier.replaceAll('/', '.')}.md)\n`);
  appendFileSync(join(siteFolder, 'reference/api.md'), `\n## Entry points\n\n${links.join('')}`);
}

/**
 * Gives the headings of API pages the anchors that TypeDoc links to, which it writes as `{#anchor}`. They can differ from
 * the heading's text: `Step.outcome` and `StepOutcome` compete for one anchor. Other headings get numbered anchors,
 * so that they cannot take one of TypeDoc's.
 */
export function useApiAnchors(markdown: MarkdownRenderer): void {
  markdown.core.ruler.before('inline', 'api-anchors', ({ tokens, env }) => {
    if (!(env as { relativePath?: string }).relativePath?.startsWith('api/')) return;
    const used = new Set<string>();
    for (const [i, token] of tokens.entries()) {
      const title = tokens[i + 1];
      if (token.type !== 'heading_open' || title === undefined) continue;
      const [, text = title.content, anchor] = /^(.*) \{#(.+)\}$/.exec(title.content) ?? [];
      const id = anchor === undefined || used.has(anchor) ? `section-${used.size}` : anchor;
      used.add(id);
      title.content = text;
      token.attrSet('id', id);
    }
  });
}

/** The part of an API page that is worth searching: names and descriptions, without signatures and their subsections. */
export function searchableApi(page: string): string {
  return page.replaceAll(/^```[^]*?^```$/gm, '').replaceAll(/^(#{6} |\||Re-exports ).*$/gm, '');
}
