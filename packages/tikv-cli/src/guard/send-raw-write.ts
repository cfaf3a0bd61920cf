import { messageOf } from '@tikv-client/runtime/internal';
import { ConfigError, InvalidArgumentError, TooLargeError } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { Context } from '../context/context.js';

/**
 * Sends a raw write, and reports any failure other than an invalid request as undetermined. A write that fails after it
 * was sent may still be applied, and its outcome cannot be queried.
 */
export async function sendRawWrite({ signal }: Context, send: () => Promise<void>): Promise<undefined> {
  signal.throwIfAborted();
  try {
    await send();
    return undefined;
  } catch (error) {
    if ([InvalidArgumentError, ConfigError, TooLargeError].some((kind) => error instanceof kind)) throw error;
    throw new CommandError('undetermined', messageOf(error), { cause: error });
  }
}
