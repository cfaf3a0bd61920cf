import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import type { Browser } from 'playwright-core';
import { summary } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { browserCases } from './browser-cases.js';
import type { BrowserCase } from './browser-cases.js';
import { findChromium } from './find-chromium.js';

const screenshots = fileURLToPath(new URL('../../../../reports/browser', import.meta.url));

/** Opens and uses our HTML reports in a real browser. Screenshots are saved in `reports/browser`. */
export async function runBrowser(): Promise<PeerResult> {
  const browser = await chromium.launch({ executablePath: findChromium() });
  const folder = mkdtempSync(join(tmpdir(), 'peers-browser-'));
  mkdirSync(screenshots, { recursive: true });
  try {
    const verdicts: Verdict[] = [];
    for (const one of browserCases) verdicts.push(await judge(browser, one, folder));
    const notes = [`screenshots are in ${screenshots}`];
    return { ...summary({ name: 'browser', about: '' }, browser.version(), verdicts), notes };
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function judge(browser: Browser, { id, write, use }: BrowserCase, folder: string): Promise<Verdict> {
  const problems: string[] = [];
  const page = await browser.newPage({ viewport: { width: 1400, height: 1000 } });
  page.setDefaultTimeout(10_000);
  page.on('pageerror', (error) => problems.push(`the page's script failed: ${error.message}`));
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(`the page logged an error: ${message.text()}`);
  });
  page.on('request', (request) => {
    if (!request.url().startsWith('file:')) problems.push(`the page made a network request for ${request.url()}`);
  });
  try {
    await page.goto(pathToFileURL(write(folder)).href);
    await use(page);
  } catch (error) {
    problems.push(error instanceof Error ? error.message : String(error));
  }
  await page.screenshot({ path: join(screenshots, `${id}.png`) });
  await page.close();
  return problems.length === 0 ? { id, outcome: 'passed' } : { id, outcome: 'failed', detail: problems.join('; ') };
}
