import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitepress';
import { slugOf } from '../../tools/tidy/src/markdown.js';
import { readRepository } from '../../tools/tidy/src/repository.js';
import { searchableApi, useApiAnchors, writeApiPages } from './api-pages.js';
import { sidebarOf, writePages } from './pages.js';

const srcDir = fileURLToPath(new URL('generated', import.meta.url));
const root = fileURLToPath(new URL('../..', import.meta.url));
const { files } = readRepository(root);
writePages(root, files, srcDir);
await writeApiPages(root, srcDir);

export default defineConfig({
  title: 'tikv-client',
  description: 'TiKV and etcd for Node.js',
  srcDir,
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  themeConfig: {
    search: {
      provider: 'local',
      options: {
        // Guides rank first. The generated API has many more sections, and would otherwise fill the first results.
        miniSearch: {
          searchOptions: {
            boostDocument: (id: string) => {
              if (/^\/(api|packages|tools|upgrading)\b/.test(id)) return 0.3;
              return /^\/(internals|performance|reference)\b/.test(id) ? 0.6 : 1;
            },
          },
        },
        _render(source, env, markdown) {
          const html = markdown.render(env.relativePath.startsWith('api/') ? searchableApi(source) : source, env);
          return env.frontmatter?.['search'] === false ? '' : html;
        },
      },
    },
    outline: [2, 3],
    nav: [
      { text: 'Overview', link: '/overview' },
      { text: 'Manual', link: '/' },
      { text: 'API', link: '/reference/api' },
      { text: 'Architecture', link: '/ARCHITECTURE' },
    ],
    sidebar: sidebarOf(files),
  },
  // Mermaid and the search index are large, and are loaded only when they are needed.
  vite: { build: { chunkSizeWarningLimit: 4000 }, optimizeDeps: { include: ['mermaid'] } },
  markdown: {
    // The pages are plain Markdown: `<T>`, `{a}` and `{{ a }}` are text, and anchors are those of a git host.
    html: false,
    attrs: { disable: true },
    anchor: { slugify: slugOf },
    config(markdown) {
      useApiAnchors(markdown);
      const { rules } = markdown.renderer;
      const { fence } = rules;
      rules.code_inline = (tokens, i) => `<code v-pre>${markdown.utils.escapeHtml(tokens[i]?.content ?? '')}</code>`;
      rules.fence = (tokens, i, ...rest) => {
        const token = tokens[i];
        if (token?.info === 'mermaid') return `<MermaidDiagram source="${encodeURIComponent(token.content)}" />`;
        return fence?.(tokens, i, ...rest) ?? '';
      };
    },
  },
});
