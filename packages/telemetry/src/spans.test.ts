import type { Tracer } from '@opentelemetry/api';
import { expect, test, vi } from 'vitest';
import { inSpan } from './spans.js';

function notImplemented(): never {
  throw new Error('not implemented');
}

test.each([
  ['is missing', {}],
  ['does nothing', { startActiveSpan: vi.fn<() => void>() }],
  ['throws', { startActiveSpan: notImplemented }],
])("the work runs once, in a span, if a tracer's startActiveSpan %s", async (_name, methods) => {
  const end = vi.fn<() => void>();
  const tracer = { startSpan: () => ({ end }), ...methods } as unknown as Tracer;
  const work = vi.fn<() => Promise<string>>(async () => 'committed');
  expect(await inSpan(tracer, 'tikv.commit', {}, work)).toBe('committed');
  expect(work).toHaveBeenCalledOnce();
  expect(end).toHaveBeenCalledOnce();
});
