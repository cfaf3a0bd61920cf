import { createHash, createHmac } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { request as httpRequest } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { Clock } from '@tikv-client/runtime';
import { splitQuery } from './data-location.js';

/** What is needed to write below a prefix of an S3 bucket. */
export interface S3Bucket {
  /** The HTTP URL of the prefix. It ends with a slash. */
  readonly base: string;
  readonly region: string;
  readonly accessKey: string;
  readonly secretAccessKey: string;
  readonly sessionToken: string | undefined;
}

type Headers = Readonly<Record<string, string>>;

const idleTimeoutMs = 20_000;
/** The part of an error response that is searched for its code. */
const maxResponseLength = 4096;

/**
 * Parses an S3 URI in TiDB's format. Credentials come only from the URI. Throws RangeError, whose message does not
 * quote the URI.
 */
export function parseS3Url(url: string): S3Bucket {
  const [path, query] = splitQuery(url);
  const [, bucket, prefix = ''] = /^s3:\/\/([\w.-]+)(\/[\w./-]*)?$/i.exec(path) ?? [];
  if (bucket === undefined)
    throw new RangeError('a bucket must be s3://BUCKET/PREFIX?…, with letters, digits and "._-/" in the prefix');
  // Secret keys contain "+", which must not become a space.
  const parameters = new URLSearchParams(query.replaceAll('+', '%2B'));
  const parameter = (name: string): string | undefined =>
    (parameters.get(name) ?? parameters.get(name.replaceAll('-', '_'))) || undefined;
  const [accessKey, secretAccessKey] = [parameter('access-key'), parameter('secret-access-key')];
  if (accessKey === undefined || secretAccessKey === undefined)
    throw new RangeError('uploading to a bucket needs the parameters access-key and secret-access-key');
  const region = parameter('region') ?? 'us-east-1';
  if (!/^[\w-]+$/.test(region)) throw new RangeError('the parameter region must be a name such as eu-west-1');
  const endpoint = parameter('endpoint') ?? `https://s3.${region}.amazonaws.com`;
  if (!/^https?:\/\/[^/@?#]+\/?$/.test(endpoint) || !URL.canParse(endpoint))
    throw new RangeError('the parameter endpoint must be http://HOST:PORT or https://HOST');
  const { protocol, host } = new URL(endpoint);
  const root = parameter('force-path-style') === 'false' ? `${bucket}.${host}` : `${host}/${bucket}`;
  const base = `${protocol}//${root}${prefix.replace(/\/*$/, '/')}`;
  return { base, region, accessKey, secretAccessKey, sessionToken: parameter('session-token') };
}

/**
 * Returns the headers of a request without a query, signed with AWS Signature Version 4.
 *
 * @param headers more headers to sign, with lower-case names
 */
export function signedHeaders(bucket: S3Bucket, method: string, url: URL, now: number, headers: Headers = {}): Headers {
  const time = new Date(now).toISOString().replaceAll(/[-:]|\.\d+/g, '');
  const all = {
    host: url.host,
    'x-amz-content-sha256': 'UNSIGNED-PAYLOAD',
    'x-amz-date': time,
    ...(bucket.sessionToken !== undefined && { 'x-amz-security-token': bucket.sessionToken }),
    ...headers,
  };
  const sorted = Object.entries(all).toSorted(([a], [b]) => (a < b ? -1 : 1));
  const names = sorted.map(([name]) => name).join(';');
  const lines = sorted.map(([name, value]) => `${name}:${value}`);
  const request = [method, url.pathname, '', ...lines, '', names, all['x-amz-content-sha256']].join('\n');
  const scope = [time.slice(0, 8), bucket.region, 's3', 'aws4_request'];
  const text = ['AWS4-HMAC-SHA256', time, scope.join('/'), createHash('sha256').update(request).digest('hex')];
  let signature = Buffer.from(`AWS4${bucket.secretAccessKey}`);
  for (const part of [...scope, text.join('\n')]) signature = createHmac('sha256', signature).update(part).digest();
  const credential = [bucket.accessKey, ...scope].join('/');
  return {
    ...all,
    authorization: `AWS4-HMAC-SHA256 Credential=${credential},SignedHeaders=${names},Signature=${signature.toString('hex')}`,
  };
}

/** Uploads a file in one request, for which S3 allows 5 GB. */
export async function putObject(
  bucket: S3Bucket,
  key: string,
  file: string,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  const { size } = await stat(file);
  await send(bucket, key, clock, { file, size, signal });
}

export function deleteObject(bucket: S3Bucket, key: string, clock: Clock): Promise<void> {
  return send(bucket, key, clock);
}

async function send(
  bucket: S3Bucket,
  key: string,
  clock: Clock,
  upload?: { readonly file: string; readonly size: number; readonly signal: AbortSignal },
): Promise<void> {
  const method = upload === undefined ? 'DELETE' : 'PUT';
  const url = new URL(bucket.base + key.replaceAll(/[^\w./~-]/gu, percentEncode));
  const size = upload?.size ?? 0;
  const headers = {
    ...signedHeaders(bucket, method, url, clock.now()),
    'content-length': size,
    // A server that rejects an upload in progress resets the connection, which would hide its reason.
    ...(size > 0 && { expect: '100-continue' }),
  };
  const request = url.protocol === 'https:' ? httpsRequest : httpRequest;
  const outgoing = request(url, { method, headers, agent: false, timeout: idleTimeoutMs, signal: upload?.signal });
  const body = upload !== undefined && size > 0 ? createReadStream(upload.file) : undefined;
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      outgoing.on('response', resolve).on('error', reject);
      outgoing.on('timeout', () => outgoing.destroy(new Error(`no progress for ${idleTimeoutMs} ms`)));
      body?.on('error', reject);
      if (body === undefined) outgoing.end();
      else outgoing.once('continue', () => body.pipe(outgoing));
    });
    const { statusCode = 0 } = response;
    if (statusCode < 200 || statusCode > 299) throw new Error(await describeRejection(response, bucket));
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new Error(`cannot ${upload === undefined ? 'delete' : 'upload'} ${url.href}: ${why}`, { cause });
  } finally {
    body?.destroy();
    outgoing.destroy();
  }
}

/** Describes an error response by its status and code. The rest is left out, because it repeats the credentials. */
async function describeRejection(response: IncomingMessage, { region }: S3Bucket): Promise<string> {
  let text = '';
  for await (const chunk of response) {
    text += String(chunk);
    if (text.length > maxResponseLength) break;
  }
  const code = /<Code>(\w+)</.exec(text)?.[1];
  const actual = response.headers['x-amz-bucket-region'] ?? /<Region>([\w-]+)</.exec(text)?.[1] ?? region;
  const advice = actual === region ? '' : `; add region=${String(actual)} to the bucket's URL`;
  return `HTTP ${response.statusCode}${code === undefined ? '' : ` ${code}`}${advice}`;
}

function percentEncode(character: string): string {
  return Buffer.from(character).toString('hex').toUpperCase().replaceAll(/../g, '%$&');
}
