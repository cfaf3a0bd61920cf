/** Where a server is and who asks. */
export interface SqlServerOptions {
  /** Default `127.0.0.1`. */
  readonly host?: string | undefined;
  /** Default 3306, and 4000 after `tidb://`. */
  readonly port?: number | undefined;
  /** Default `root`. */
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  readonly database?: string | undefined;
  /** Longest wait for a connection, its handshake included. Default 10,000. */
  readonly connectTimeoutMs?: number | undefined;
  /**
   * `required` verifies the server's certificate and host name. `insecure` encrypts without verifying either.
   * Default: `required` if one of the options below is given, otherwise no TLS.
   */
  readonly tls?: 'required' | 'insecure' | undefined;
  /** CA certificates to trust instead of Node's, as PEM text. */
  readonly ca?: string | undefined;
  /** A client certificate, as PEM text. Needs `key`. */
  readonly cert?: string | undefined;
  /** The private key of the client certificate, as PEM text. */
  readonly key?: string | undefined;
  /** The name that the server's certificate must have. Default: `host`. */
  readonly serverName?: string | undefined;
}

export interface ServerAddress extends Pick<SqlServerOptions, 'ca' | 'cert' | 'key' | 'serverName'> {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly database: string | undefined;
  readonly connectTimeoutMs: number;
  readonly tls: 'required' | 'insecure' | undefined;
}

/** An address or an option that cannot be meant. */
export class ServerAddressError extends Error {
  override readonly name = 'ServerAddressError';
  readonly field: string;

  constructor(field: string, problem: string) {
    super(`${field} ${problem}`);
    this.field = field;
  }
}

const schemes: Readonly<Record<string, number>> = { 'mysql:': 3306, 'mariadb:': 3306, 'tidb:': 4000 };

/** Reads `mysql://user:password@host:port/database?tls=required`, or checks options. Throws ServerAddressError. */
export function resolveServerAddress(target: string | SqlServerOptions): ServerAddress {
  const options = typeof target === 'string' ? optionsOf(target) : target;
  if (typeof options !== 'object' || options === null)
    throw new ServerAddressError(
      'address',
      'must be a text like mysql://user@host:port/database, or an object with host and port',
    );
  const {
    host = '127.0.0.1',
    port = 3306,
    user = 'root',
    password = '',
    database,
    connectTimeoutMs = 10_000,
  } = options;
  if (host === '') throw new ServerAddressError('host', 'must not be empty');
  if (user === '') throw new ServerAddressError('user', 'must not be empty');
  if (!Number.isInteger(port) || port < 1 || port > 65_535)
    throw new ServerAddressError('port', `must be 1 to 65535, got ${port}`);
  if (!(connectTimeoutMs > 0))
    throw new ServerAddressError('connectTimeoutMs', `must be a number above 0, got ${connectTimeoutMs}`);
  // The text is not repeated, because what precedes the @ may be a password.
  if (/@/.test(host))
    throw new ServerAddressError('host', 'must be a host name or IP address, without user and password');
  return { host, port, user, password, database, connectTimeoutMs, ...tlsOf(options) };
}

function tlsOf({
  tls,
  ca,
  cert,
  key,
  serverName,
}: SqlServerOptions): Pick<ServerAddress, 'tls' | 'ca' | 'cert' | 'key' | 'serverName'> {
  if (tls !== undefined && tls !== 'required' && tls !== 'insecure')
    throw new ServerAddressError('tls', `must be required or insecure, got ${String(tls)}`);
  const given = Object.entries({ ca, cert, key, serverName }).filter(([, value]) => value !== undefined);
  for (const [field, value] of given)
    if (field !== 'serverName' && !String(value).includes('-----BEGIN '))
      throw new ServerAddressError(field, 'must be in PEM format, which starts with -----BEGIN');
  if (cert !== undefined && key === undefined) throw new ServerAddressError('cert', 'needs the private key too');
  if (key !== undefined && cert === undefined) throw new ServerAddressError('key', 'needs the client certificate too');
  if (tls === 'insecure' && ca !== undefined)
    throw new ServerAddressError('ca', 'has no effect with tls=insecure, which verifies nothing');
  return { tls: tls ?? (given.length > 0 ? 'required' : undefined), ...Object.fromEntries(given) };
}

function optionsOf(text: string): SqlServerOptions {
  const url = URL.canParse(text) ? new URL(text) : null;
  const port = url === null ? undefined : schemes[url.protocol];
  // The text may hold a password: it is not repeated.
  if (url === null || port === undefined)
    throw new ServerAddressError('address', 'must look like mysql://user@host:port/database (or mariadb://, tidb://)');
  // An unescaped /, ? or # ends the password early, and its parts would become the host, port or database.
  if (/@/.test(url.pathname + url.search + url.hash)) throw unescapedCharacter();
  for (const name of url.searchParams.keys())
    if (name !== 'tls') throw new ServerAddressError('address', `knows the parameter tls, not ${name}`);
  const database = decode(url.pathname.slice(1));
  return {
    host: url.hostname.replace(/^\[(.*)\]$/, '$1'),
    port: url.port === '' ? port : Number(url.port),
    user: url.username === '' ? undefined : decode(url.username),
    password: decode(url.password),
    database: database === '' ? undefined : database,
    tls: (url.searchParams.get('tls') ?? undefined) as SqlServerOptions['tls'],
  };
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    throw unescapedCharacter();
  }
}

function unescapedCharacter(): ServerAddressError {
  return new ServerAddressError(
    'address',
    'needs %40 for @, %2F for /, %3F for ?, %23 for # and %25 for % in its parts, as in mysql://user:p%40ss@host/database',
  );
}
