import { expect, test } from 'vitest';
import { exactText } from './exact-text.js';

test.each(['', 'plain', '\uFEFFport=80', '\uFFFD', 'é€😀'])('valid text %j comes back unchanged', (text) => {
  expect(exactText(new TextEncoder().encode(text))).toBe(text);
});

test.each([
  ['ff', '\uDCFF'],
  ['6180c3a9', 'a\uDC80é'],
  ['feefbbbf', '\uDCFE\uFEFF'],
  ['f09f98', '\uDCF0\uDC9F\uDC98'],
  ['e261f09f9880', '\uDCE2a😀'],
  ['c080', '\uDCC0\uDC80'],
  ['edb280', '\uDCED\uDCB2\uDC80'],
])('the invalid bytes of %s become one lone surrogate each', (hex, text) => {
  expect(exactText(Buffer.from(hex, 'hex'))).toBe(text);
});
