import { StatusCode } from '@tikv-client/transport';
import type { ServerStream, Status } from '@tikv-client/transport';

function statusOf(thrown: unknown): Status {
  if (thrown instanceof Error && 'status' in thrown) {
    const { status } = thrown;
    if (typeof status === 'object' && status !== null && 'code' in status && 'message' in status) {
      const code = Object.values(StatusCode).find((value) => value === status.code);
      return { code: code ?? StatusCode.UNKNOWN, message: String(status.message) };
    }
  }
  return { code: StatusCode.UNKNOWN, message: thrown instanceof Error ? thrown.message : String(thrown) };
}

/** Runs the handler of one message. If it throws, closes the stream with the error's status. */
export function failStream(stream: ServerStream, handle: () => void): void {
  try {
    handle();
  } catch (thrown) {
    stream.end(statusOf(thrown));
  }
}
