import { createPrivateKey, createPublicKey } from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { Clock } from '@tikv-client/runtime';
import { compactVerify, CompactSign, errors, jwtVerify, SignJWT } from 'jose';
import type { SignedTokens, TokenClaims } from '../server/signed-tokens.js';
import { Refusal } from '../store/etcd-errors.js';
import { durationMs, FlagError } from './parse-flags.js';

const defaultTtlMs = 5 * 60_000;
/** The size of the cache of verified tokens. */
const maxCachedTokens = 1_000;

/** Node's key type for each signing method. `undefined` means a shared secret. */
const keyTypes: Readonly<Record<string, string | undefined>> = {
  ...Object.fromEntries(['HS256', 'HS384', 'HS512'].map((method) => [method, undefined])),
  ...Object.fromEntries(['RS256', 'RS384', 'RS512', 'PS256', 'PS384', 'PS512'].map((method) => [method, 'rsa'])),
  ...Object.fromEntries(['ES256', 'ES384', 'ES512'].map((method) => [method, 'ec'])),
  EdDSA: 'ed25519',
};

/** The curve of each ECDSA method, by its name in Node and its NIST name. */
const curves: Readonly<Record<string, { readonly node: string; readonly name: string }>> = {
  ES256: { node: 'prime256v1', name: 'P-256' },
  ES384: { node: 'secp384r1', name: 'P-384' },
  ES512: { node: 'secp521r1', name: 'P-521' },
};

/** A key file that an option names. */
interface KeyFile {
  /** The option and the path, for error messages. */
  readonly source: string;
  readonly bytes: Buffer;
}

interface Keys {
  /** If `undefined`, tokens can only be verified. */
  readonly signing: KeyObject | Uint8Array | undefined;
  readonly verifying: KeyObject | Uint8Array;
}

/**
 * Creates the token provider that `--auth-token` specifies. Returns `undefined` for simple tokens.
 * @throws FlagError for an invalid option, or a key that cannot sign or verify
 */
export async function authTokens(written: string, clock: Clock): Promise<SignedTokens | undefined> {
  const [kind, ...parts] = written.split(',');
  const options = new Map<string, string>();
  for (const part of parts) {
    const [name = '', value, ...more] = part.split('=');
    if (value === undefined || more.length > 0) throw invalid(`${JSON.stringify(part)} is not NAME=VALUE`);
    if (options.has(name)) throw invalid(`${name} is given twice`);
    options.set(name, value);
  }
  if (kind === 'simple') return undefined;
  if (kind === '') return noTokens;
  if (kind !== 'jwt') throw invalid(`${JSON.stringify(kind)} is neither "simple" nor "jwt"`);
  const method = options.get('sign-method') ?? '';
  const ttl = options.get('ttl') ?? '';
  const ttlMs = ttl === '' ? defaultTtlMs : durationMs(ttl);
  if (!Object.hasOwn(keyTypes, method)) {
    const problem = method === '' ? 'is missing' : `${JSON.stringify(method)} is unknown`;
    throw invalid(`sign-method ${problem}; use one of ${Object.keys(keyTypes).join(', ')}`);
  }
  if (ttlMs === undefined) throw invalid(`ttl ${JSON.stringify(ttl)} is not a duration such as 5m or 1h30m`);
  const privateKey = await read('priv-key', options.get('priv-key'));
  const publicKey = await read('pub-key', options.get('pub-key'));
  const keys = keysOf(method, privateKey, publicKey);
  await tryKeys(method, keys, (privateKey ?? publicKey)!.source);
  return new JsonWebTokens(method, keys, ttlMs, clock);
}

/** Returns etcd's error message, followed by the specific problem. */
function invalid(problem: string, cause?: unknown): FlagError {
  return new FlagError(`auth: invalid auth options: ${problem}`, { cause });
}

/** The provider for an empty `--auth-token`, which issues no tokens. */
const noTokens: SignedTokens = {
  sign: () => Promise.reject(new Refusal('auth-failed')),
  verify: () => Promise.resolve(undefined),
};

/** JWTs with etcd's claims, so that each server accepts the other's tokens. etcd ignores the added `pwid`. */
class JsonWebTokens implements SignedTokens {
  readonly #method: string;
  readonly #keys: Keys;
  readonly #ttlMs: number;
  readonly #clock: Clock;
  readonly #verified = new Map<string, { readonly caller: TokenClaims; readonly expiresAt: number }>();

  constructor(method: string, keys: Keys, ttlMs: number, clock: Clock) {
    this.#method = method;
    this.#keys = keys;
    this.#ttlMs = ttlMs;
    this.#clock = clock;
  }

  async sign({ user, authRevision, passwordId }: TokenClaims): Promise<string> {
    const { signing } = this.#keys;
    if (signing === undefined) throw new Error('auth: token signing attempted with verify-only key');
    return new SignJWT({ username: user, revision: authRevision, pwid: passwordId })
      .setProtectedHeader({ alg: this.#method, typ: 'JWT' })
      .setExpirationTime(Math.floor((this.#clock.now() + this.#ttlMs) / 1_000))
      .sign(signing);
  }

  async verify(token: string): Promise<TokenClaims | undefined> {
    const now = this.#clock.now();
    const known = this.#verified.get(token);
    if (known !== undefined && now < known.expiresAt) return known.caller;
    this.#verified.delete(token);
    const options = { algorithms: [this.#method], currentDate: new Date(now) };
    const checked = await jwtVerify(token, this.#keys.verifying, options).catch(() => undefined);
    const { username, revision, pwid, exp = Infinity } = checked?.payload ?? {};
    if (typeof username !== 'string' || typeof revision !== 'number') return undefined;
    const caller = { user: username, authRevision: revision, passwordId: typeof pwid === 'string' ? pwid : undefined };
    const [oldest] = this.#verified.keys();
    if (this.#verified.size >= maxCachedTokens) this.#verified.delete(oldest!);
    this.#verified.set(token, { caller, expiresAt: exp * 1_000 });
    return caller;
  }
}

/** Reads a key file. As in etcd, an unreadable file is an invalid option. */
async function read(option: string, path = ''): Promise<KeyFile | undefined> {
  if (path === '') return undefined;
  const source = `${option} ${path}`;
  try {
    return { source, bytes: await readFile(path) };
  } catch (cause) {
    throw invalid(`${source} cannot be read (${(cause as NodeJS.ErrnoException).code})`, cause);
  }
}

function keysOf(method: string, privateKey: KeyFile | undefined, publicKey: KeyFile | undefined): Keys {
  if (keyTypes[method] === undefined) {
    if (privateKey === undefined || privateKey.bytes.length === 0) throw new FlagError(missingKey);
    return { signing: privateKey.bytes, verifying: privateKey.bytes };
  }
  const signing = privateKey && parsed(method, 'private', privateKey);
  const given = publicKey && parsed(method, 'public', publicKey);
  const own = signing && createPublicKey(signing);
  const verifying = given ?? own;
  if (verifying === undefined) throw new FlagError(missingKey);
  if (own?.equals(verifying) === false) throw new FlagError("auth: public and private keys don't match");
  return { signing, verifying };
}

const missingKey = 'auth: missing key data';

function parsed(method: string, kind: 'private' | 'public', { source, bytes }: KeyFile): KeyObject {
  let key: KeyObject;
  try {
    key = kind === 'private' ? createPrivateKey(bytes) : createPublicKey(bytes);
  } catch (cause) {
    const [, found] = /-----BEGIN ([A-Z0-9 ]+)-----/.exec(bytes.toString('latin1')) ?? [];
    const holds = found === undefined ? 'no PEM block' : `a PEM "${found}"`;
    throw invalid(`${source} contains ${holds}, but no readable ${kind} key`, cause);
  }
  const type = keyTypes[method]!;
  if (key.asymmetricKeyType !== type) {
    throw new FlagError(`key is not a valid ${type.toUpperCase()} ${kind} key: ${source}`);
  }
  const curve = curves[method];
  const { namedCurve } = key.asymmetricKeyDetails ?? {};
  if (curve !== undefined && namedCurve !== curve.node) {
    const found = Object.values(curves).find(({ node }) => node === namedCurve)?.name ?? namedCurve;
    throw invalid(`sign-method ${method} needs a key on the curve ${curve.name}, but ${source} is on ${found}`);
  }
  return key;
}

/**
 * Signs and verifies one token at startup. Otherwise a bad key would show only at the first login, with all users
 * locked out.
 */
async function tryKeys(method: string, { signing, verifying }: Keys, source: string): Promise<void> {
  const header = { alg: method };
  const unsigned = `${Buffer.from(JSON.stringify(header)).toString('base64url')}.e30.AAAA`;
  try {
    const token =
      signing === undefined
        ? unsigned
        : await new CompactSign(Buffer.from('{}')).setProtectedHeader(header).sign(signing);
    await compactVerify(token, verifying);
  } catch (cause) {
    // Without a private key, a working public key rejects the dummy signature with this error.
    if (signing === undefined && cause instanceof errors.JWSSignatureVerificationFailed) return;
    throw invalid(`${source} does not work with sign-method ${method}: ${(cause as Error).message}`, cause);
  }
}
