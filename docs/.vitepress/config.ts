import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitepress';
import { slugOf } from '../../tools/tidy/src/markdown.js';
import { readRepository } from '../../tools/tidy/src/repository.js';
import { sidebarOf, writePages } from './pages.js';

const srcDir = fileURLToPath(new URL('generated', import.meta.url));
const { files } = readRepository(fileURLToPath(new URL('../..', import.meta.url)));
writePages(files, srcDir);

export default defineConfig({
  title: 'tikv-client',
  description: 'TiKV and etcd for Node.js',
  srcDir,
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  themeConfig: {
    search: { provider: 'local' },
    outline: [2, 3],
    nav: [
      { text: 'Overview', link: '/overview' },
      { text: 'Manual', link: '/' },
      { text: 'Architecture', link: '/ARCHITECTURE' },
    ],
    sidebar: sidebarOf(files),
  },
  // Mermaid is large, and only pages with a diagram load it.
  vite: { build: { chunkSizeWarningLimit: 2000 }, optimizeDeps: { include: ['mermaid'] } },
  markdown: {
    // The pages are plain Markdown: `<T>`, `{a}` and `{{ a }}` are text, and anchors are those of a git host.
    html: false,
    attrs: { disable: true },
    anchor: { slugify: slugOf },
    config(markdown) {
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
