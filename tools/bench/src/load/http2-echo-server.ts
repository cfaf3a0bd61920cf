// A server on our HTTP/2 that responds to each unary call with a fixed size, and prints its address.
// Arguments: RESPONSE_BYTES
import { createHttp2Listener } from '@tikv-client/http2';

const response = Buffer.alloc(Number(process.argv[2]));
const server = await createHttp2Listener().listen(
  { unary: { '/bench.Echo/Unary': () => response } },
  { address: '127.0.0.1:0' },
);
process.stdout.write(`${server.address}\n`);
process.on('SIGTERM', () => process.exit(0));
