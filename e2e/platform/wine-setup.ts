// Adapts the selected tests to Wine. It does nothing elsewhere, and does not reach the processes that tests start.
import { Socket } from 'node:net';
import { beforeEach } from 'vitest';

const isWine = process.platform === 'win32' && process.env['WINEPREFIX'] !== undefined;

// Tests use `fetch`, which turns on TCP keepalive before it connects. Under Wine the connection then fails.
if (isWine) {
  Socket.prototype.setKeepAlive = function (this: Socket) {
    return this;
  };
}

/** The titles of the tests that Wine cannot run, by the reason. Each is a counted skip. */
const skips: Readonly<Record<string, readonly string[]>> = {
  'Wine cannot create links': ['locks its directory under every path that leads to it'],
  'Wine keeps a deleted file visible while it is open': [
    'it fails if its file is removed',
    'it fails if its file is replaced',
  ],
};

beforeEach(({ task, skip }) => {
  const reason = Object.keys(skips).find((one) => skips[one]?.includes(task.name));
  if (!isWine || reason === undefined) return;
  Object.assign(task.meta, { skipReason: reason });
  skip(reason);
});
