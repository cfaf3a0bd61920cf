import { expect, test } from 'vitest';
import { silentLogger } from './logger.js';
import type { LogFields } from './logger.js';
import { rateLimitedLogger } from './rate-limited-logger.js';

function create() {
  const clock = { ms: 0, monotonic: (): number => clock.ms };
  const lines: (LogFields | undefined)[] = [];
  const logger = rateLimitedLogger({ ...silentLogger, warn: (_message, fields) => void lines.push(fields) }, clock);
  return { clock, lines, logger };
}

test('a repeated cause is logged five times, then every 10 s with a count of the dropped lines', () => {
  const { clock, lines, logger } = create();
  const reject = (port: number) => logger.warn('rejected', { peer: `10.0.0.1:${port}`, error: new Error('expired') });
  for (let port = 1; port <= 1_000; port++) reject(port);
  expect(lines).toHaveLength(5);
  clock.ms = 10_000;
  reject(1);
  reject(2);
  expect(lines.slice(5)).toMatchObject([{ suppressed: 995 }]);
});

test('a repeated cause does not hide another cause or another host', () => {
  const { lines, logger } = create();
  for (let count = 0; count < 1_000; count++) logger.warn('rejected', { peer: 'a:1', reason: 'expired' });
  logger.warn('rejected', { peer: 'a:1', reason: 'unknown CA' });
  logger.warn('rejected', { peer: 'b:1', reason: 'expired' });
  expect(lines.slice(5)).toMatchObject([{ reason: 'unknown CA' }, { peer: 'b:1' }]);
});

test('causes that all differ are limited together, and do not hide other messages', () => {
  const { lines, logger } = create();
  for (let count = 0; count < 10_000; count++) logger.warn('rejected', { reason: `cause ${count}` });
  expect(lines).toHaveLength(50);
  logger.warn('unreachable');
  expect(lines).toHaveLength(51);
});
