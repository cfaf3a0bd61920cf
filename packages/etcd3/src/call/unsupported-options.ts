import { ConfigError } from '@tikv-client/etcd-client';
import type { Warnings } from './warnings.js';

export const concernsTls = /tls|ssl|secur|cert|cred|^ca$/i;
export const concernsLogin = /auth|user(?!_?agent)|password|token/i;
/**
 * Other names that may decide how a connection or call is routed or authenticated. `internalRepr` is the field of a
 * grpc-js `Metadata` that was passed in place of call options.
 */
const concernsCalls =
  /proxy|http_connect|interceptor|channel.*override|^host$|^callOptions\.(?:host|metadata|internalRepr)$/i;

/** Handles the options that this package cannot honour. */
export class UnsupportedOptions {
  readonly #warnings: Warnings;

  constructor(warnings: Warnings) {
    this.#warnings = warnings;
  }

  /** Throws a `ConfigError` for each option that is turned on and concerns security, and warns once about any other. */
  check(options: object, path: string, isHarmless: (name: string) => boolean = () => false): void {
    for (const [name, value] of Object.entries(options)) {
      if (value === undefined || value === null || (Array.isArray(value) && value.length === 0)) continue;
      const option = `${path}${name}`;
      if (value && !isHarmless(name) && [concernsTls, concernsLogin, concernsCalls].some((one) => one.test(option))) {
        throw new ConfigError(option, 'is not supported, and is not ignored because it concerns security');
      }
      this.ignore(`the option ${option}`);
    }
  }

  ignore(what: string): void {
    const message = `@tikv-client/etcd3 ignores ${what}. Its README lists the differences from etcd3.`;
    this.#warnings.once(message, 'ETCD3_IGNORED_OPTION');
  }
}
