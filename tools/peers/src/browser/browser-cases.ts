import { deepEqual, equal, match, ok } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Timeline, TimelineEvent } from '@tikv-client/test-harness';
import type { Page } from 'playwright-core';
import { writeDemo, writeFailingRun, writeSimulation } from './pages.js';

/** A page that is generated and then used as a person would use it. */
export interface BrowserCase {
  readonly id: string;
  /** Writes the page into this folder, and returns its path. */
  readonly write: (folder: string) => string;
  readonly use: (page: Page) => Promise<void>;
}

type Section = Timeline['sections'][number];

/** Extracts the data from which a simulation's timeline is rendered. */
function sectionIn(html: string): Section {
  const [, json = '[]'] = /id="sections">(.*?)<\/script>/s.exec(html) ?? [];
  const [section] = JSON.parse(json) as Section[];
  if (section === undefined) throw new Error('the page has no timeline');
  return section;
}

const selected = (page: Page): Promise<string> => page.locator('#selected').innerText();

/** The time of the selected event, in milliseconds. */
function timeIn(text: string): number {
  const [, time, unit] = / at ([\d.]+) (m?s)/.exec(text) ?? [];
  return Number(time) * (unit === 's' ? 1_000 : 1);
}

/** The subset of the DOM types that is needed here. */
interface Canvas {
  readonly width: number;
  readonly height: number;
  getContext(kind: '2d'): {
    getImageData(x: number, y: number, width: number, height: number): { readonly data: Uint8ClampedArray };
  };
}

/** Counts the colours in a canvas. An empty canvas has one colour. */
function coloursOf(page: Page, canvas: string): Promise<number> {
  return page
    .locator(canvas)
    .first()
    .evaluate((element) => {
      const drawn = element as unknown as Canvas;
      const { data } = drawn.getContext('2d').getImageData(0, 0, drawn.width, drawn.height);
      return new Set(new Uint32Array(data.buffer)).size;
    });
}

/** Returns the event indexes of a leader's crash and of the next leader's election. */
function leaderCrash({ events }: Section): { readonly crash: number; readonly next: number } | undefined {
  const leads = ({ kind, text }: TimelineEvent): boolean => kind === 'state' && text.startsWith('leads');
  for (const [crash, event] of events.entries()) {
    if (event.kind !== 'fault' || event.text !== 'crashes') continue;
    if (!events.some((one) => leads(one) && one.lane === event.lane && one.untilMs === event.atMs)) continue;
    const next = events.findIndex((one) => leads(one) && one.atMs > event.atMs);
    if (next >= 0) return { crash, next };
  }
  return undefined;
}

/**
 * Writes the page of the first seed with a leader crash. It searches, because code changes affect which seeds have such
 * a crash.
 */
function writeLeaderCrash(folder: string): string {
  for (let seed = 2; seed <= 8; seed++) {
    const page = writeSimulation(folder, seed);
    if (leaderCrash(sectionIn(readFileSync(page, 'utf8'))) !== undefined) return page;
  }
  throw new Error('no leader crashed under seeds 2 to 8');
}

export const browserCases: readonly BrowserCase[] = [
  {
    id: 'failing-run',
    write: writeFailingRun,
    async use(page) {
      match(await page.locator('h1').innerText(), /1 failed/);
      // The page opens at the failure, and describes it.
      match(await page.locator('#title').innerText(), /^T21/);
      match(await selected(page), /^B at .*UPDATE documents/);
      match(await page.locator('#failure').innerText(), /the second update.*statement\s+B: UPDATE.*expected.*actual/s);
      ok((await coloursOf(page, '#lanes')) > 10, 'the lanes are empty');

      await page.getByRole('searchbox').fill("B 'by b'");
      equal(await page.locator('#found').innerText(), '1 found');
      match(await selected(page), /^B at .*UPDATE documents SET body = 'by B'.* 1 changed/s);
      await page.getByRole('button', { name: '← step' }).click();
      match(await selected(page), /UPDATE documents SET body = 'by A'/);

      await page.getByRole('button', { name: /^T22/ }).click();
      match(await page.locator('#title').innerText(), /^T22/);
      equal(await page.locator('#explanation').isVisible(), false);
      equal(await page.locator('#failure').isVisible(), false);

      await page.getByLabel('Show').selectOption('failed');
      equal(await page.locator('#list button:visible').count(), 1);
      match(await page.locator('#title').innerText(), /^T21/);
    },
  },
  {
    id: 'leader-crash',
    write: writeLeaderCrash,
    async use(page) {
      const section = sectionIn(await page.content());
      const { crash, next } = leaderCrash(section)!;
      const { lanes, events } = section;
      const nameOf = (place: number): string => lanes[events[place]?.lane ?? 0] ?? '';

      // A long run opens at its start, so search for the crash.
      await page.getByRole('searchbox').fill(`${nameOf(crash)} crashes`);
      match(await page.locator('#found').innerText(), /^[1-9]\d* found$/);
      // The same member may have crashed before, as a follower.
      const isCrash = (text: string): boolean =>
        text.startsWith(`${nameOf(crash)} at`) && Math.abs(timeIn(text) - events[crash]!.atMs) < 10;
      for (let tries = 0; !isCrash(await selected(page)); tries++) {
        ok(tries < 20, 'the crash is not among what was found');
        await page.getByRole('searchbox').press('Enter');
      }
      match(await selected(page), /: crashes$/);

      // Then step through the events by keyboard until another member is the leader.
      await page.locator('#lanes').focus();
      const seen: string[] = [];
      for (let at = crash; at < next; at++) {
        await page.keyboard.press('ArrowRight');
        seen.push(await selected(page));
      }
      match(seen.at(-1) ?? '', new RegExp(`^${nameOf(next)} at .*: leads in term \\d+$`));
      equal(new Set(seen).size, seen.length, 'a step showed the same event twice');
      for (let zoom = 0; zoom < 3; zoom++) await page.getByRole('button', { name: '+', exact: true }).click();
    },
  },
  {
    id: 'demo-report',
    write: writeDemo,
    async use(page) {
      match(await page.locator('h1').innerText(), /held|kept|OK/i);
      equal(await page.locator('tbody td').first().innerText(), 'OK');
      const charts = page.locator('.chart canvas');
      deepEqual([await charts.count(), (await coloursOf(page, '.chart canvas')) > 2], [2, true]);
      await page.getByRole('link', { name: /^raw A/ }).click();
      match(page.url(), /#workload-0$/);
    },
  },
];
