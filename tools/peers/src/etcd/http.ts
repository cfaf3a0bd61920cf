import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { ownAddress } from './etcdctl.js';
import { splitScenarios } from './scenarios.js';
import type { Transcript } from './scenarios.js';
import { responseTimeoutMs, WebSocketTalk } from './web-socket.js';

/** How long an open stream is still read after the expected text has arrived. */
const quietMs = 700;
/** Headers that describe only the transport and the time of a response. */
const uncompared = new Set(['connection', 'content-length', 'date', 'keep-alive', 'transfer-encoding']);
/**
 * Headers that etcd's gateway forwards from its internal gRPC call. That call goes to a plain-text or a TLS port of its
 * member, chosen at random on each start, and only the TLS port adds these headers. On errors and empty responses, all
 * forwarded headers vary like this.
 */
const ofEtcdsOwnPort = /^grpc-metadata-(?:access-control-|trailer)/;

/** A member's URL, and how curl connects to it. */
export interface HttpRoute {
  /** The prefix of the scenario names. */
  readonly name: string;
  readonly url: string;
  readonly flags: readonly string[];
  /** The path of the CA certificate that signed the member's certificate. */
  readonly authority?: string | undefined;
}

/**
 * Runs a list of HTTP requests with curl against one member. Each line is `METHOD PATH BODY`, with these extensions:
 *
 * - A trailing `authorized` sends the token that was returned last.
 * - ` with NAME: VALUE` adds a header, in which `TOKEN` represents the same token.
 * - The text or duration after ` ... ` specifies how far a streaming response is read.
 * - `OPEN PATH`, `SAY MESSAGE`, `HEAR` and `CLOSE CODE` use a WebSocket.
 */
export async function runHttp(list: string, route: HttpRoute): Promise<Transcript> {
  const transcript = new Map<string, string>();
  for (const [name, lines] of splitScenarios(readFileSync(list, 'utf8'))) {
    const printed: string[] = [];
    const talk = new WebSocketTalk(route.url, route.authority);
    let token = '';
    for (const line of lines.split('\n').filter((text) => text !== '')) {
      const [request = '', until] = line.split(' ... ');
      const [requestLine = '', ...given] = request.split(' with ');
      const [, method = '', path = '', body = '', authorized] =
        /^(\S+) ?(\S*) ?(.*?)( ?authorized)?$/.exec(requestLine) ?? [];
      const headers = given.map((header) => header.replace('TOKEN', token));
      if (authorized !== undefined) headers.push(`Authorization: ${token}`);
      printed.push(`> ${line}`);
      if (method === 'OPEN') printed.push(await talk.open(path, headers));
      else if (method === 'CLOSE') printed.push(await talk.close(path));
      else if (method === 'SAY' || method === 'HEAR') {
        if (method === 'SAY') talk.say(fill(requestLine.slice('SAY '.length)));
        printed.push(...(await talk.hear(until)).map((message) => inOrder(withoutOwn(message))));
      } else {
        const data = body === '' ? [] : ['--data-binary', '@-'];
        const named = headers.flatMap((header) => ['-H', header]);
        const answer = await curl(
          ['-X', method, ...data, ...named, ...route.flags, `${route.url}${path}`],
          fill(body),
          until,
        );
        token = /"token": ?"([^"]+)"/.exec(answer)?.[1] ?? token;
        printed.push(comparable(answer));
      }
    }
    talk.end();
    transcript.set(`${route.name}/${name}`, printed.join('\n'));
  }
  return transcript;
}

/** Expands `big(N)` to N bytes in base64. */
function fill(body: string): string {
  return body.replace(/big\((\d+)\)/, (_, bytes: string) => Buffer.alloc(Number(bytes), 'x').toString('base64'));
}

async function curl(args: readonly string[], body: string, until: string | undefined): Promise<string> {
  // The empty `Expect` header stops curl from pausing before large bodies.
  const child = spawn('curl', ['-sSiN', '-H', 'Expect:', ...args], { stdio: ['pipe', 'pipe', 'inherit'] });
  // The server may reject a request before the whole body is sent.
  child.stdin.on('error', () => undefined);
  child.stdin.end(body);
  const time = /^(\d+)ms$/.exec(until ?? '')?.[1];
  let output = '';
  let timer = setTimeout(() => child.kill(), time === undefined ? responseTimeoutMs : Number(time));
  for await (const chunk of child.stdout) {
    output += String(chunk);
    if (until === undefined || !output.includes(until)) continue;
    clearTimeout(timer);
    timer = setTimeout(() => child.kill(), quietMs);
  }
  clearTimeout(timer);
  return output;
}

/** Normalizes a response's status, headers and body for comparison. */
function comparable(answer: string): string {
  const end = answer.indexOf('\r\n\r\n');
  const [status = '', ...headers] = answer.slice(0, end).split('\r\n');
  const body = answer.slice(end + 4);
  const isBare = !status.includes(' 200') || body === '';
  const compared = headers
    .map((header) => header.replace(/^[^:]+/, (name) => name.toLowerCase()))
    .filter((header) => !uncompared.has(header.slice(0, header.indexOf(':'))))
    .filter((header) => !ofEtcdsOwnPort.test(header) && !(isBare && header.startsWith('grpc-metadata-')));
  const code = status.split(' ')[1] ?? 'no answer';
  return [code, ...compared.toSorted(), inOrder(withoutOwn(body))].join('\n');
}

/**
 * Sorts lists whose order varies. etcd lists its health checks in random order. It does the same for leases on
 * followers, which have no remaining TTL to sort by. Members are ordered by their ids.
 */
function inOrder(text: string): string {
  if (text.startsWith('[+]')) return text.split('\n').toSorted().join('\n');
  const members = /(?<="members":\[)\{.*\}(?=\])/;
  return text
    .replace(members, (list) =>
      list
        .split(/(?<=\}),(?=\{)/)
        .toSorted()
        .join(','),
    )
    .replace(/(?<="leases":\[).*?(?=\])/, (list) => list.split(',').toSorted().join(','));
}

/** Removes cluster-specific ids and sizes. Also removes spaces, which Go's protobuf library varies between builds. */
function withoutOwn(text: string): string {
  return (
    text
      .replaceAll(/([,:[]) /g, '$1')
      .replaceAll('\u00a0', ' ')
      .replaceAll('proto: ', 'proto:')
      .replaceAll(/"\d{15,20}"/g, '"ID"')
      .replaceAll(ownAddress, 'HOST')
      .replaceAll(/("(?:blob|remaining_bytes|hash|token)"):(?:"[^"]*"|\d+)/g, '$1:N')
      .replaceAll(/"TTL":"\d+"(?=,"grantedTTL")/g, '"TTL":"N"')
      // Either end of the stream may notice the timeout first.
      .replaceAll('stream terminated by RST_STREAM with error code:CANCEL', 'context deadline exceeded')
      // The number of chunks in a snapshot varies.
      .replaceAll(/^(.*"blob".*\n)+/gm, '$1')
      .replaceAll(/"(raft_term|raftTerm|raftIndex|raftAppliedIndex|dbSize|dbSizeInUse)":"\d+"/g, '"$1":"N"')
  );
}
