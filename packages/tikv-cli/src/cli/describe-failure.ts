import { getSystemErrorMap } from 'node:util';
import { messageOf } from '@tikv-client/runtime/internal';
import { ConfigError, InvalidArgumentError, TikvError, TooLargeError, UndeterminedError } from 'tikv-client';
import { CommandError } from '../command-error.js';
import type { FailureKind } from '../command-error.js';

export interface Failure {
  readonly kind: FailureKind;
  readonly message: string;
  /** The `code` of the client's or the system's error. */
  readonly code?: string | undefined;
}

/** Classifies what a command threw. An undetermined write is reported as such even if an interruption caused it. */
export function describeFailure(error: unknown, isInterrupted: boolean): Failure {
  const message = messageOf(error);
  if (error instanceof UndeterminedError || (error instanceof CommandError && error.kind === 'undetermined')) {
    const outcome = 'the outcome is undetermined: the write may have been applied, or may still be';
    return { kind: 'undetermined', message: `${outcome}. Cause: ${message}`, code: 'UNDETERMINED' };
  }
  if (isInterrupted) return { kind: 'interrupted', message: 'interrupted' };
  if (error instanceof CommandError) return { kind: error.kind, message };
  if (error instanceof TikvError) {
    const isUsage = [ConfigError, InvalidArgumentError, TooLargeError].some((kind) => error instanceof kind);
    const hint = error instanceof ConfigError && message.includes('raw data only') ? '. Add --raw' : '';
    return { kind: isUsage ? 'usage' : 'failed', message: message + hint, code: error.code };
  }
  const { code, errno, path, syscall } = (error ?? {}) as NodeJS.ErrnoException;
  const reason = errno === undefined ? undefined : getSystemErrorMap().get(errno)?.[1];
  if (reason === undefined) return { kind: 'failed', message, code };
  if (path === '') return { kind: 'failed', message: 'the file name is empty', code };
  return { kind: 'failed', message: `${path ?? `cannot ${syscall}`}: ${reason}`, code };
}
