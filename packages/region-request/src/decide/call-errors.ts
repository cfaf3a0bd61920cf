import type { Backoffer } from '@tikv-client/backoff';
import { DeadlineExceededError, ServerError, redactText } from '@tikv-client/errors';
import type { RedactMode } from '@tikv-client/errors';
import type { RpcError } from '@tikv-client/rpc';

/** Builds a call's timeout error. `last` is the failure of the latest attempt, which no backoff has recorded. */
export function deadlineError(
  what: string,
  backoffer: Backoffer | undefined,
  last?: { readonly reason: Error; readonly now: number },
): DeadlineExceededError {
  const attempts = [...(backoffer?.latestAttempts() ?? [])];
  if (last !== undefined) attempts.push({ kind: undefined, reason: last.reason, time: last.now });
  return new DeadlineExceededError({ what, attempts });
}

/** The error for a request that no retry can fix. */
export function serverError(command: string, error: RpcError): ServerError {
  const { message, address } = error;
  return new ServerError({ message, command, address }, { cause: error });
}

/** For a response that exceeds the receive limit and cannot be requested in smaller parts. */
export function tooLargeError(command: string, error: RpcError): ServerError {
  const message = `the response is too large; request less data or raise channel.maxReceiveBytes (${error.message})`;
  return new ServerError({ message, command, address: error.address }, { cause: error });
}

/** Redacts a store's error message, which may contain keys. */
export function redacted(failure: unknown, mode: RedactMode): unknown {
  if (mode === 'off' || !(failure instanceof ServerError)) return failure;
  const { command, address, text } = failure;
  return new ServerError({ command, address, message: redactText(text, mode) });
}
