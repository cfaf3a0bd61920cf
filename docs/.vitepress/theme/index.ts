import { useData } from 'vitepress';
import type { Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import { defineComponent, h, onMounted, ref, useId, watch } from 'vue';
import './style.css';

/** Renders a `mermaid` code block in the browser, again whenever the colour scheme changes. */
const MermaidDiagram = defineComponent({
  props: { source: { type: String, required: true } },
  setup(props) {
    const { isDark } = useData();
    const id = useId();
    const svg = ref('');
    let renders = 0;
    const render = async () => {
      const { default: mermaid } = await import('mermaid');
      // The page's line height would clip labels of several lines.
      const themeCSS = 'p { line-height: 1.5; }';
      // A timeline would be drawn as wide as the window, and then shrunk to the text column.
      const gantt = { useWidth: 640 };
      mermaid.initialize({ startOnLoad: false, theme: isDark.value ? 'dark' : 'neutral', themeCSS, gantt });
      svg.value = (await mermaid.render(`diagram-${id}-${renders++}`, decodeURIComponent(props.source))).svg;
    };
    onMounted(render);
    watch(isDark, render);
    return () => h('div', { class: 'diagram', innerHTML: svg.value });
  },
});

export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    app.component('MermaidDiagram', MermaidDiagram);
  },
} satisfies Theme;
