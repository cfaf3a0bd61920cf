// Adapts the selected tests to Windows and Wine. It does not reach the processes that tests start.
import { Socket } from 'node:net';
import { beforeEach } from 'vitest';

const isWindows = process.platform === 'win32';
const isWine = isWindows && process.env['WINEPREFIX'] !== undefined;

// Tests use `fetch`, which turns on TCP keepalive before it connects. Under Wine the connection then fails.
if (isWine) {
  Socket.prototype.setKeepAlive = function (this: Socket) {
    return this;
  };
}

/** The counted skips. A pattern is matched against `SUITE > TITLE`. */
const skips: readonly (readonly [applies: boolean, tests: RegExp, reason: string])[] = [
  [isWindows, / through a file > /, 'Node has no Unix sockets on Windows'],
  [isWine, /> locks its directory under every path/, 'Wine cannot create links'],
  [isWine, /> it fails if its file is (?:removed|replaced)$/, 'Wine keeps a deleted file visible while it is open'],
  [
    isWine,
    /(?:grpc-js to http2|to grpc-js) > (?:a message of 24 MiB|200 streams and 200 unary calls)/,
    'under Wine, large transfers without TLS fail if either end is grpc-js',
  ],
];

beforeEach(({ task, skip }) => {
  const reason = skips.find(([applies, tests]) => applies && tests.test(`${task.suite?.name} > ${task.name}`))?.[2];
  if (reason === undefined) return;
  Object.assign(task.meta, { skipReason: reason });
  skip(reason);
});
