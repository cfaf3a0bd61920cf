import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { sampleResult, sampleWorkload } from '../../test/sample-result.js';
import { renderReport, scriptJson } from './render-report.js';

const assets = { chartScript: 'var uPlot = "</script><script>alert(1)";', chartStyle: '.uplot {}' };
const hostile = '</script><script>alert("x")</script><!--\u2028&';

describe('report', () => {
  test('contains the table, invariants, faults and data in one page without external references', () => {
    const page = renderReport(sampleResult(), assets);
    expect(page.startsWith('<!doctype html>')).toBe(true);
    for (const part of [
      '<h1>OK: all invariants held</h1>',
      '<dt>1 of 1</dt><dd>invariants held</dd>',
      'Worst stall: 0.32 s without a successful call, in raw A after 0.45 s: store 2 stops',
      '>raw A</a> <small>update heavy</small></th><td class="held"><b>OK</b></td><td>300</td>',
      '9.3',
      '6 × leader moved',
      'Failed calls: 2 × outcome unknown',
      'Some calls are expected to fail under faults.',
      'data-rates="[1200]"',
      '310 attempts on all 10 keys',
      '0.50 to 0.80 s: store 2 stops',
      '(rejected: no other store is up)',
      'id="throughput-0"',
      'id="latency-0"',
      '.uplot {}',
    ]) {
      expect(page).toContain(part);
    }
    expect(page).not.toMatch(/\bsrc=|href="[^#]|https?:|@import|url\(/);
    // The summary comes before the table.
    expect(page.indexOf('Worst stall')).toBeLessThan(page.indexOf('<table'));
  });

  test('says when the load ended only if calls finished well after it', () => {
    const pageOf = (loadSeconds?: number) =>
      renderReport(sampleResult({ workloads: [sampleWorkload({ loadSeconds })] }), assets);
    expect(pageOf(1)).toContain('stopped making calls after 1.0 s. The last call finished after 2.0 s.');
    for (const loadSeconds of [1.9, undefined]) expect(pageOf(loadSeconds)).not.toContain('stopped making calls');
  });

  test('untrusted text is escaped', () => {
    const invariants = [{ name: hostile, result: 'violated' as const, detail: hostile, findings: [hostile] }];
    const page = renderReport(
      sampleResult({
        ok: false,
        failure: hostile,
        target: hostile,
        workloads: [sampleWorkload({ invariants, faults: [{ atMs: 1, what: hostile, error: hostile }] })],
      }),
      assets,
    );
    expect(page.match(/<script[ >]/g)).toHaveLength(3 + 1);
    expect(page.match(/<\/script>/g)).toHaveLength(3);
    expect(page).not.toContain('alert("x")</script>');
    expect(page).not.toContain('<!--');
    expect(page).toContain('FAILED: 1 invariant violated');
  });

  test('its script draws two charts per workload from the data, with a line for each fault', () => {
    const page = renderReport(sampleResult({ workloads: [sampleWorkload(), sampleWorkload()] }), assets);
    const [, json = '', , script = ''] =
      /id="result">(.*?)<\/script>.*?<script>(.*?)<\/script>\n<script>(.*?)<\/script>/s.exec(page) ?? [];
    const drawn: Array<{ series: number; points: number[]; lines: number }> = [];
    const labels = new Set<string>();
    const distributions: Array<number | undefined> = [];
    class Chart {
      width = 300;
      bbox = { top: 0, left: 0, width: 300, height: 10 };
      lines = 0;
      ctx = {
        save() {},
        restore() {},
        setLineDash() {},
        beginPath() {},
        moveTo() {},
        lineTo() {},
        fillText: (text: string) => labels.add(text),
        fillRect() {},
        stroke: () => (this.lines += 1),
      };
      constructor(
        options: {
          series: unknown[];
          scales: { y: { distr?: number } };
          hooks: { draw: Array<(chart: Chart) => void> };
        },
        data: number[][],
      ) {
        distributions.push(options.scales.y.distr);
        for (const draw of options.hooks.draw) draw(this);
        drawn.push({ series: options.series.length, points: data.map((column) => column.length), lines: this.lines });
      }
      valToPos(): number {
        return 0;
      }
    }
    const document = {
      createElement: () => ({ getContext: () => ({ measureText: ({ length }: string) => ({ width: length * 6 }) }) }),
      getElementById: (id: string) =>
        id === 'result' ? { textContent: json } : { id, clientWidth: 300, dataset: { rates: '[1200]' } },
    };
    runInNewContext(script, {
      document,
      uPlot: Chart,
      matchMedia: () => ({ matches: false }),
      addEventListener() {},
      devicePixelRatio: 1,
      JSON,
    });
    expect(drawn).toEqual([
      { series: 2, points: [1, 1], lines: 2 },
      { series: 3, points: [1, 1, 1], lines: 2 },
      { series: 2, points: [1, 1], lines: 2 },
      { series: 3, points: [1, 1, 1], lines: 2 },
    ]);
    expect(labels).toContain('1 store 2 stops');
    // In uPlot, distribution 3 is a logarithmic scale.
    expect(distributions).toEqual([undefined, 3, undefined, 3]);
  });

  test('the data element parses to the original result', () => {
    const result = sampleResult({ target: hostile });
    const [, json = ''] =
      /<script type="application\/json" id="result">(.*?)<\/script>/s.exec(renderReport(result, assets)) ?? [];
    expect(JSON.parse(json)).toEqual(JSON.parse(JSON.stringify(result)));
    expect(scriptJson('<\u2028\u2029>')).toBe('"\\u003c\\u2028\\u2029>"');
  });
});
