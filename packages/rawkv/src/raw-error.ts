import { ConfigError, ServerError } from '@tikv-client/errors';

/** Converts the `error` text of a raw response to an error. */
export function rawError(command: string, message: string): Error {
  // Responses with pairs report an API version mismatch in Rust's debug format, as `ApiVersionNotMatched`.
  const otherVersion = /Api version in request does not match|ApiVersionNotMatched/;
  if (otherVersion.test(message)) return new ConfigError('apiVersion', message);
  return new ServerError({ command, message });
}

/** Throws if a response reports an error. */
export function throwIfFailed(command: string, response: { readonly error: string }): void {
  if (response.error !== '') throw rawError(command, response.error);
}
