import type { LogFields, Logger } from '@tikv-client/runtime';

/** The flags that set the `tls` options of one kind of outgoing connection. */
export type TlsFlagNames = Readonly<Record<'ca' | 'cert' | 'key', string>>;

export const clientTlsFlags: TlsFlagNames = { ca: '--cacert', cert: '--cert', key: '--key' };
export const peerTlsFlags: TlsFlagNames = {
  ca: '--peer-trusted-ca-file',
  cert: '--peer-cert-file',
  key: '--peer-key-file',
};
export const discoveryTlsFlags: TlsFlagNames = {
  ca: '--discovery-cacert',
  cert: '--discovery-cert',
  key: '--discovery-key',
};

/**
 * Matches an option name such as `tls.key` in the transport's hints. It checks the surrounding words too, because
 * `tls.key` is also a common file name.
 */
const optionName = /(?<=^|[ (])tls\.(?:ca|cert|key)(?=:? must | and tls\.key|\))|(?<=tls\.cert and )tls\.key/g;

/** Rewrites the transport's TLS hints, which name library options, so that they name flags. */
export function withFlagNames(message: string, flags: TlsFlagNames): string {
  return message
    .replaceAll(optionName, (option) => flags[option.slice('tls.'.length) as keyof TlsFlagNames])
    .replaceAll(', or set tls.serverName', '');
}

/** Wraps a logger so that the TLS hints in its string and error fields name flags. */
export function loggerWithFlagNames(logger: Logger, flags: TlsFlagNames): Logger {
  const rewriteValue = (value: unknown): unknown => {
    const text = value instanceof Error ? value.message : value;
    const rewritten = typeof text === 'string' ? withFlagNames(text, flags) : text;
    return rewritten === text ? value : rewritten;
  };
  const rewrite = (fields: LogFields | undefined): LogFields | undefined =>
    fields && Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, rewriteValue(value)]));
  return {
    debug: (message, fields) => logger.debug(message, rewrite(fields)),
    info: (message, fields) => logger.info(message, rewrite(fields)),
    warn: (message, fields) => logger.warn(message, rewrite(fields)),
    error: (message, fields) => logger.error(message, rewrite(fields)),
  };
}
