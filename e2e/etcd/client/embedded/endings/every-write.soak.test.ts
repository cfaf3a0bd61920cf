import { expect, test } from 'vitest';
import { checkWrite } from './check-write.js';
import { writes } from './writes.js';

/** The outcome which shows that a fault came while the write was in flight. */
const interrupted = { once: 'undetermined, applied 1', idempotent: 'failed, applied 1', leased: 'failed, applied 0' };

test.each(Object.entries(writes))('%s reports what the server holds, however it ends', async (_name, write) => {
  expect(await checkWrite(write)).toContain(interrupted[write.promise]);
});
