import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Application, Converter, TSConfigReader } from 'typedoc';
import { documentedEntries } from '../../tools/reference/src/published.js';

/** Writes one page per entry point to `siteFolder/api`, from the docstrings, and lists them on the API reference page. */
export async function writeApiPages(root: string, siteFolder: string): Promise<void> {
  // The unscoped `tikv-client` comes first, because most readers want it.
  const entries = documentedEntries(root).toSorted(
    (a, b) => Number(a.specifier[0] === '@') - Number(b.specifier[0] === '@'),
  );
  const out = join(siteFolder, 'api');
  const options = {
    name: 'API reference',
    entryPoints: entries.map(({ source }) => source),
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
  const links = entries.map(({ specifier }) => `- [${specifier}](/api/${specifier.replaceAll('/', '.')}.md)\n`);
  appendFileSync(join(siteFolder, 'reference/api.md'), `\n## Entry points\n\n${links.join('')}`);
}

/** The part of an API page that is worth searching: names and descriptions, without signatures and their subsections. */
export function searchableApi(page: string): string {
  return page.replaceAll(/^```[^]*?^```$/gm, '').replaceAll(/^(#{6} |\||Re-exports ).*$/gm, '');
}
