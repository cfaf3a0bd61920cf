import { ErrorCode } from '../frames/connection-error.js';

/**
 * The debug data of a GOAWAY frame is truncated to this length, because the peer chooses it and may fill a whole frame.
 */
const maxTextLength = 256;

/** Describes a GOAWAY frame for an error message. Returns undefined for a graceful shutdown that gives no reason. */
export function describeGoaway(code: number, text: string): string | undefined {
  if (code === ErrorCode.NO_ERROR && text === '') return undefined;
  const name = Object.entries(ErrorCode).find(([, value]) => value === code)?.[0] ?? `error ${code}`;
  const reason = text === '' ? '' : ` ${JSON.stringify(text.slice(0, maxTextLength))}`;
  return `the server sent GOAWAY ${name}${reason}`;
}
