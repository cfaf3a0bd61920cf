import { ConfigError } from '@tikv-client/etcd-client';

/**
 * Names that may decide how a connection or call is encrypted, routed or authenticated. `internalRepr` is the field of
 * a grpc-js `Metadata` that was passed in place of call options.
 */
const concernsSecurity =
  /tls|ssl|secur|cert|cred|auth|user(?!_agent)|password|token|proxy|http_connect|metadata|interceptor|channel.*override|^(?:ca|key|host|internalRepr)$/i;

/** The most warnings that are emitted and remembered. */
const maxWarnings = 100;

/** Handles the options that this package cannot honour. */
export class UnsupportedOptions {
  readonly #warn: (message: string) => void;
  readonly #warned = new Set<string>();

  constructor(warn: (message: string) => void) {
    this.#warn = warn;
  }

  /** Throws a `ConfigError` for each option that concerns security, and warns once about any other. */
  check(options: object, path: string): void {
    for (const [name, value] of Object.entries(options)) {
      if (value === undefined || value === null || (Array.isArray(value) && value.length === 0)) continue;
      if (concernsSecurity.test(name) || concernsSecurity.test(path)) {
        throw new ConfigError(`${path}${name}`, 'is not supported, and is not ignored because it concerns security');
      }
      this.ignore(`${path}${name}`);
    }
  }

  ignore(option: string): void {
    if (this.#warned.has(option) || this.#warned.size >= maxWarnings) return;
    this.#warned.add(option);
    this.#warn(`@tikv-client/etcd3 ignores the option ${option}. Its README lists the differences from etcd3.`);
  }
}
