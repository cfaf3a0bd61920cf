import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { renderReport } from '../../report/render-report.js';
import type { DemoResult } from '../../run/result.js';
import type { TestRunResult } from '../../run/tests/run-result.js';
import type { CliIo } from '../io.js';
import type { ResultOutcome } from '../outcome.js';
import type { Outputs } from '../plan/outputs.js';

const formats = ['json', 'junit', 'report'] as const;
type Renderers = Partial<Record<(typeof formats)[number], () => string | Promise<string>>>;

/** Writes each requested file and prints its path. The outcome must be masked already. */
export async function writeReports(outcome: ResultOutcome, outputs: Outputs, io: CliIo): Promise<void> {
  const renderers = outcome.kind === 'workloads' ? workloadRenderers(outcome.result) : testRenderers(outcome.run);
  for (const format of formats) {
    const [file, render] = [outputs[format], renderers[format]];
    if (file === undefined || render === undefined) continue;
    writeFileSync(file, await render());
    io.print(`${format}: ${file}`);
  }
}

function testRenderers(run: TestRunResult): Renderers {
  return {
    json: () => toJson(run),
    junit: async () => (await import('../../report/junit.js')).renderJunit(run),
    async report() {
      const [{ renderTimeline }, { testTimeline }] = await Promise.all([
        import('../../report/timeline/render-timeline.js'),
        import('../../report/timeline/test-timeline.js'),
      ]);
      return renderTimeline(testTimeline(run));
    },
  };
}

function workloadRenderers(result: DemoResult): Renderers {
  const { resolve: locate } = createRequire(import.meta.url);
  const asset = (name: string): string => readFileSync(locate(`uplot/dist/${name}`), 'utf8');
  return {
    json: () => toJson(result),
    report: () => renderReport(result, { chartScript: asset('uPlot.iife.min.js'), chartStyle: asset('uPlot.min.css') }),
  };
}

function toJson(result: object): string {
  return `${JSON.stringify(result, undefined, 2)}\n`;
}
