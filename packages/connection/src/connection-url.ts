import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { ConfigError, isRecord } from '@tikv-client/errors';
import { readTextFile } from '@tikv-client/text-file';
import type { TextFileError } from '@tikv-client/text-file';
import type { ChannelTls } from '@tikv-client/transport';

/** The client options that a connection URL can set. `TikvClientOptions` describes them. */
export interface ConnectionUrlOptions {
  readonly pd: readonly string[];
  readonly keyspace?: string;
  readonly apiVersion?: 'v1' | 'v1ttl' | 'v2';
  readonly tls?: ChannelTls;
  readonly timeoutMs?: number;
  readonly startTimeoutMs?: number;
  readonly attemptTimeoutMs?: number;
  readonly zone?: string;
  readonly resourceGroup?: string;
  readonly requestSource?: string;
  readonly raw?: { readonly atomic: boolean };
}

const scheme = /^\s*tikv:\/\//i;
const defaultPort = 2379;
const maxPemBytes = 4 * 2 ** 20;
const textNames = ['keyspace', 'apiVersion', 'zone', 'resourceGroup', 'requestSource'];
const durationNames = ['timeoutMs', 'startTimeoutMs', 'attemptTimeoutMs'];
const fileNames = ['ca', 'cert', 'key'];
const names = [...textNames, ...durationNames, ...fileNames, 'serverName', 'opensslOnly', 'tls', 'atomic'];

/**
 * Converts a connection URL, `tikv://host[:port][,host[:port]…][?name=value&…]`, to client options. The port defaults to 2379.
 *
 * The parameters are `keyspace`, `apiVersion`, `ca`, `cert`, `key`, `serverName`, `opensslOnly`, `tls`, `timeoutMs`,
 * `startTimeoutMs`, `attemptTimeoutMs`, `zone`, `resourceGroup`, `requestSource` and `atomic`. `ca`, `cert` and `key` are paths of
 * PEM files. They are read now, and again for each new connection.
 *
 * @throws ConfigError for a malformed URL, an unknown parameter or an unreadable file. Errors never quote a host or a value.
 * @example
 * ```ts
 * parseConnectionUrl('tikv://pd1,pd2?keyspace=shop');
 * // { pd: ['pd1:2379', 'pd2:2379'], keyspace: 'shop', apiVersion: 'v2' }
 * ```
 */
export function parseConnectionUrl(url: string | URL): ConnectionUrlOptions {
  if (url instanceof URL) return parseConnectionUrl(url.href);
  if (!isConnectionUrl(url)) throw new ConfigError('url', 'must be a string that starts with tikv://');
  const [, authority = '', path = '', query = ''] =
    /^([^/?]*)([^?]*)\??(.*)$/s.exec(url.trim().replace(scheme, '')) ?? [];
  if (`${authority}${path}`.includes('@')) {
    throw new ConfigError('url', 'must not contain a user name or password: TiKV authenticates with ca, cert and key');
  }
  if (url.includes('#')) throw new ConfigError('url', 'must not contain a fragment: write # in a value as %23');
  // JuiceFS reads the path as a key prefix. Ignoring it, or reading it as a keyspace, would put data in the wrong place.
  if (path !== '' && path !== '/') {
    throw new ConfigError(
      'url',
      'must not have a path: select a keyspace with ?keyspace=NAME, or a key prefix with prefix()',
    );
  }
  const pd = authority.split(',').map(toAddress);
  const parameters = parseQuery(query);
  const options: Record<string, unknown> = { pd };
  for (const [name, value] of parameters) {
    if (textNames.includes(name)) options[name] = value;
    if (durationNames.includes(name)) options[name] = toMilliseconds(name, value);
    if (name === 'atomic') options['raw'] = { atomic: toBoolean(name, value) };
  }
  if (parameters.has('keyspace')) options['apiVersion'] ??= 'v2';
  if (!['v1', 'v1ttl', 'v2', undefined].includes(parameters.get('apiVersion'))) {
    throw new ConfigError('url.apiVersion', 'must be v1, v1ttl or v2');
  }
  const tls = toTls(parameters);
  return { ...options, ...(tls === undefined ? {} : { tls }) } as unknown as ConnectionUrlOptions;
}

/** Replaces a connection URL, given alone or as `pd`, with its options. Anything else is returned unchanged. */
export function expandConnectionUrl(given: unknown): unknown {
  if (isConnectionUrl(given) || given instanceof URL) return parseConnectionUrl(given);
  if (!isRecord(given)) return given;
  const { pd, ...others } = given as Record<string, unknown>;
  // Look for a URL inside an array too, because `process.env.PD.split(',')` is a common way to fill this option.
  // Otherwise the error for an invalid endpoint would quote the URL's parameters.
  const parts: unknown[] = Array.isArray(pd) ? pd : [pd];
  const texts = parts.map((part) => (part instanceof URL ? part.href : part));
  if (!texts.some((text) => typeof text === 'string' && /tikv:\/\//i.test(text))) return given;
  if (texts.length > 1) throw new ConfigError('pd', 'must be one tikv:// URL, with commas between its hosts');
  const { raw, ...fromUrl } = parseConnectionUrl(texts[0] as string);
  const merged = merge(others, fromUrl, '');
  const { raw: givenRaw = {} } = others;
  // A `raw` that is not an object is rejected later.
  if (raw !== undefined && isRecord(givenRaw)) merged['raw'] = merge(givenRaw, raw, 'raw.');
  return merged;
}

function merge(options: object, fromUrl: object, prefix: string): Record<string, unknown> {
  const merged: Record<string, unknown> = { ...options };
  for (const [name, value] of Object.entries(fromUrl)) {
    if (merged[name] !== undefined && merged[name] !== value) {
      throw new ConfigError(prefix + name, 'conflicts with the connection URL: set it in one place only');
    }
    merged[name] = value;
  }
  return merged;
}

function isConnectionUrl(value: unknown): value is string {
  return typeof value === 'string' && scheme.test(value);
}

function toAddress(text: string, index: number): string {
  const [, host, port = defaultPort] = /^(\[[\da-f:.]+\]|[\w.-]+)(?::(\d{1,5}))?$/i.exec(text.trim()) ?? [];
  if (host === undefined || Number(port) < 1 || Number(port) > 65_535) {
    throw new ConfigError(
      'url',
      `host ${index + 1} must be host, host:port or [IPv6]:port, with a port from 1 to 65535`,
    );
  }
  return `${host}:${port}`;
}

/** Unlike `URLSearchParams`, this keeps a `+` in a file path, and rejects bad escapes and repeated names. */
function parseQuery(query: string): Map<string, string> {
  const parameters = new Map<string, string>();
  for (const [index, pair] of query.split('&').entries()) {
    if (pair === '') continue;
    const [, given = '', value] = /^([^=]*)(?:=(.*))?$/s.exec(pair) ?? [];
    // `keyspaceName` is TiDB's name for the `keyspace` parameter.
    const name = given === 'keyspaceName' ? 'keyspace' : given;
    if (!names.includes(name)) {
      // Text that does not look like `name=` may be part of a secret.
      const which = value !== undefined && /^[a-z][a-z_-]{0,23}$/i.test(name) ? `"${name}"` : `number ${index + 1}`;
      throw new ConfigError('url', `parameter ${which} is unknown; the parameters are ${names.join(', ')}`);
    }
    if (parameters.has(name)) throw new ConfigError(`url.${name}`, 'is given twice');
    if (value === undefined || value === '') throw new ConfigError(`url.${name}`, 'needs a value');
    try {
      parameters.set(name, decodeURIComponent(value));
    } catch {
      throw new ConfigError(`url.${name}`, 'has a malformed percent escape: write % as %25');
    }
  }
  return parameters;
}

function toMilliseconds(name: string, value: string): number {
  if (!/^[1-9]\d{0,14}$/.test(value))
    throw new ConfigError(`url.${name}`, 'must be a positive integer, in milliseconds');
  return Number(value);
}

function toBoolean(name: string, value: string): boolean {
  if (value !== 'true' && value !== 'false') throw new ConfigError(`url.${name}`, 'must be true or false');
  return value === 'true';
}

function toTls(parameters: ReadonlyMap<string, string>): ChannelTls | undefined {
  const serverName = parameters.get('serverName');
  const opensslOnly = toBoolean('opensslOnly', parameters.get('opensslOnly') ?? 'false');
  const isImplied = serverName !== undefined || opensslOnly || fileNames.some((name) => parameters.has(name));
  if (!toBoolean('tls', parameters.get('tls') ?? String(isImplied))) {
    if (isImplied)
      throw new ConfigError('url.tls', 'cannot be false together with ca, cert, key, serverName or opensslOnly');
    return undefined;
  }
  if (parameters.has('cert') !== parameters.has('key')) throw new ConfigError('url', 'needs cert and key together');
  const tls: ChannelTls = { ...(serverName !== undefined && { serverName }), ...(opensslOnly && { opensslOnly }) };
  for (const [name, given] of parameters) {
    if (!fileNames.includes(name)) continue;
    // The working directory may change before the next connection.
    const path = resolve(given);
    const pem = readPem(name, path);
    // A getter, so that new connections use renewed certificates. A pipe, as from `<(command)`, can be read only once.
    const isPipe = statSync(path, { throwIfNoEntry: false, bigint: true })?.isFIFO() === true;
    Object.defineProperty(tls, name, { enumerable: true, get: () => (isPipe ? pem : readPem(name, path)) });
  }
  return tls;
}

function readPem(name: string, path: string): string {
  let pem: string;
  try {
    pem = readTextFile(path, { maxBytes: maxPemBytes });
  } catch (error) {
    // No `cause`: that error quotes the path, which may be a private key that was pasted in its place.
    const { kind, cause } = error as TextFileError;
    const code = (cause as NodeJS.ErrnoException | undefined)?.code ?? kind;
    throw new ConfigError(`url.${name}`, `must be the path of a readable PEM file (${code})`);
  }
  if (!pem.includes('-----BEGIN ')) throw new ConfigError(`url.${name}`, 'names a file that is not in PEM format');
  return pem;
}
