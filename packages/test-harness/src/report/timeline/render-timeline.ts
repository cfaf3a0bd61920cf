import { Eta } from 'eta';
import { scriptJson } from '../render-report.js';
import type { Timeline } from './timeline.js';
import { timelineScript, timelineStyle, timelineTemplate } from './timeline-page.js';

/**
 * Renders a timeline as one self-contained HTML page, with lanes to zoom and events to search and step through.
 *
 * @example
 * ```ts
 * const events = [{ lane: 0, atMs: 0, untilMs: 4, kind: 'call', text: 'put a' }] as const;
 * const sections = [{ title: 'seed 1', outcome: 'passed', lanes: ['client'], events }] as const;
 * const html = renderTimeline({ title: 'Simulation', verdict: 'OK', ok: true, facts: [], sections });
 * ```
 */
export function renderTimeline(timeline: Timeline): string {
  return new Eta({ autoTrim: false }).renderString(timelineTemplate, {
    timeline,
    json: scriptJson(timeline.sections),
    style: timelineStyle,
    script: timelineScript,
  });
}
