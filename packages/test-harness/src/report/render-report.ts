import { Eta } from 'eta';
import type { DemoResult, WorkloadResult } from '../run/result.js';
import { listFailures, listRetries } from './causes.js';
import { counted, headlineOf } from './headline.js';
import { pageScript, pageStyle, reportTemplate } from './report-template.js';
import { throughputOf } from './throughput.js';

/** The uPlot files that `renderReport` inlines into the page. */
export interface ReportAssets {
  /** The contents of `uplot/dist/uPlot.iife.min.js`. */
  readonly chartScript: string;
  /** The contents of `uplot/dist/uPlot.min.css`. */
  readonly chartStyle: string;
}

/** Renders the report as one self-contained HTML page. */
export function renderReport(result: DemoResult, assets: ReportAssets): string {
  return new Eta({ autoTrim: false }).renderString(reportTemplate, {
    result,
    headline: headlineOf(result),
    counted,
    verdictOf,
    retries: listRetries(result.workloads) || 'none',
    failures: listFailures(result.workloads) || 'none',
    throughputOf,
    json: scriptJson(result),
    pageStyle,
    pageScript,
    chartStyle: assets.chartStyle,
    // A closing tag inside the script would end it early.
    chartScript: assets.chartScript.replaceAll('</', '<\\/'),
  });
}

/** A workload's cell in the verdict column. `result` selects its colour. */
function verdictOf({ invariants }: WorkloadResult): { readonly result: string; readonly text: string } {
  const count = (of: string): number => invariants.filter(({ result }) => result === of).length;
  if (count('violated') > 0)
    return { result: 'violated', text: `FAILED: ${count('violated')} of ${invariants.length} violated` };
  if (count('unknown') > 0 || invariants.length === 0) return { result: 'unknown', text: 'INCONCLUSIVE' };
  return { result: 'held', text: 'OK' };
}

/** Serializes JSON so that it is safe inside a script element. */
export function scriptJson(value: unknown): string {
  return JSON.stringify(value)
    .replaceAll('<', '\\u003c')
    .replaceAll('\u2028', '\\u2028')
    .replaceAll('\u2029', '\\u2029');
}
