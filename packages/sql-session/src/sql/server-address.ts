/** A server's address and the credentials to log in with. */
export interface SqlServerOptions {
  /** The host name or IP address. Default `127.0.0.1`. */
  readonly host?: string | undefined;
  /** The port. Default 3306, or 4000 in a `tidb://` URL. */
  readonly port?: number | undefined;
  /** The user name. Default `root`. */
  readonly user?: string | undefined;
  /** The password. Default: none. */
  readonly password?: string | undefined;
  /** The default schema of new connections. */
  readonly database?: string | undefined;
  /** The timeout for connecting, including the handshake, in milliseconds. Default 10,000. */
  readonly connectTimeoutMs?: number | undefined;
  /**
   * The TLS mode. `required` verifies the server's certificate and host name. `insecure` encrypts without verifying
   * either. Default: `required` if `ca`, `cert`, `key` or `serverName` is given, otherwise no TLS.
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

/** A validated server address with its defaults filled in. */
export interface ServerAddress extends Pick<SqlServerOptions, 'ca' | 'cert' | 'key' | 'serverName'> {
  /** The host name or IP address. */
  readonly host: string;
  /** The port. */
  readonly port: number;
  /** The user name. */
  readonly user: string;
  /** The password, or an empty string. */
  readonly password: string;
  /** The default schema, if any. */
  readonly database: string | undefined;
  /** The timeout for connecting, in milliseconds. */
  readonly connectTimeoutMs: number;
  /** The TLS mode, or undefined for no TLS. */
  readonly tls: 'required' | 'insecure' | undefined;
}

/** The error for an invalid address or connection option. */
export class ServerAddressError extends Error {
  override readonly name = 'ServerAddressError';
  /** The name of the invalid option, or `address` for the URL as a whole. */
  readonly field: string;

  constructor(field: string, problem: string) {
    super(`${field} ${problem}`);
    this.field = field;
  }
}

const schemes: Readonly<Record<string, number>> = { 'mysql:': 3306, 'mariadb:': 3306, 'tidb:': 4000 };

/** Parses `mysql://user:password@host:port/database?tls=required`, or validates options. Throws ServerAddressError. */
export function resolveServerAddress(target: string | SqlServerOptions): ServerAddress {
  const options = typeof target === 'string' ? optionsOf(target) : target;
  if (typeof options !== 'object' || options === null)
    throw new ServerAddressError(
      'address',
      'must be a URL such as mysql://user@host:port/database, or an object with host and port',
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
    throw new ServerAddressError('connectTimeoutMs', `must be a positive number, got ${connectTimeoutMs}`);
  // The message omits the host, because the text before the @ may be a password.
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
  // The message omits the text, which may contain a password.
  if (url === null || port === undefined)
    throw new ServerAddressError('address', 'must look like mysql://user@host:port/database (or mariadb://, tidb://)');
  // An unescaped /, ? or # ends the password early, and its parts would become the host, port or database.
  if (/@/.test(url.pathname + url.search + url.hash)) throw unescapedCharacter();
  for (const name of url.searchParams.keys())
    if (name !== 'tls')
      throw new ServerAddressError('address', `has the unknown parameter ${name}; only tls is supported`);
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
