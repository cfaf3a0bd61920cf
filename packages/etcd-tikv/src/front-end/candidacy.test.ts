import { expect, test } from 'vitest';
import { timingOf } from '../sequencer/timing.js';
import { Candidacy } from './candidacy.js';

const timing = timingOf(1000);

test.each([
  ['failed', true],
  ['outnumbered', false],
] as const)('a front end that has %s backs off for a limited time', (event, outlastsFollowing) => {
  const candidacy = new Candidacy(timing);
  expect(candidacy.isBackingOff(0)).toBe(false);
  candidacy[event](5);
  candidacy.followed(timing.failingMs - 1);
  expect([4, 5].map((ms) => candidacy.isBackingOff(timing.backoffMs + ms))).toEqual([true, false]);
  candidacy.followed(timing.failingMs);
  expect(candidacy.isBackingOff(6)).toBe(outlastsFollowing);
});
