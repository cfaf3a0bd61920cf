import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { PeerUnavailable } from '../runner/toolchains.js';

const names = ['chromium', 'chromium-browser', 'google-chrome'];

/** Finds the system's Chromium. Its name varies between distributions, and playwright-core does not include one. */
export function findChromium(): string {
  const folders = (process.env['PATH'] ?? '').split(':');
  const found = names.flatMap((name) => folders.map((folder) => join(folder, name))).find((path) => existsSync(path));
  if (found === undefined) throw new PeerUnavailable('chromium is not installed');
  return found;
}
