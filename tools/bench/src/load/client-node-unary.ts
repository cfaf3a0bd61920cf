// Load with `node:http2` requests, the minimum work of a gRPC client built on it.
// Arguments: IN_FLIGHT REQUEST_BYTES SECONDS ADDRESS
import { connect } from 'node:http2';
import { closedLoop } from '../measure/closed-loop.js';

const [inFlight, requestBytes, seconds, address] = process.argv.slice(2) as [string, string, string, string];
const session = connect(`http://${address}`);
const request = Buffer.alloc(5 + Number(requestBytes));
request.writeUInt32BE(Number(requestBytes), 1);
const headers = {
  ':method': 'POST',
  ':path': '/bench.Echo/Unary',
  'content-type': 'application/grpc',
  te: 'trailers',
};
const call = (): Promise<void> =>
  new Promise((resolve, reject) => {
    const stream = session.request(headers);
    stream.once('error', reject);
    stream.once('end', resolve);
    stream.resume();
    stream.end(request);
  });
process.stdout.write(`${JSON.stringify(await closedLoop(Number(inFlight), Number(seconds), call))}\n`);
session.destroy();
