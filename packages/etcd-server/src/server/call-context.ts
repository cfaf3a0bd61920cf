import type { ReplicatorCall } from '@tikv-client/replication';
import type { ServerCall } from '@tikv-client/transport';

/** The parts of a call that services use. */
export interface CallContext extends Pick<ServerCall, 'metadata' | 'signal' | 'deadline' | 'clientName'> {
  /** The client's address. Absent for calls that the member makes itself. */
  readonly peer?: string | undefined;
  /** The user that a long-running call was authenticated as. It stays valid after the token expires. */
  readonly user?: string | undefined;
  /** The password with which `user` logged in. The call's next step fails once the user has another. */
  readonly passwordId?: string | undefined;
}

export function bounds(call: CallContext): ReplicatorCall {
  return { signal: () => call.signal, deadline: call.deadline };
}

/** Returns the context for the member's own calls. Only the backend's timeout limits them. */
export function unbounded(): CallContext {
  return { metadata: [], signal: new AbortController().signal, deadline: Infinity };
}

export function metadataValue({ metadata }: Pick<CallContext, 'metadata'>, wanted: string): string | undefined {
  const value = metadata.find((field) => field[0] === wanted)?.[1];
  return value === undefined || typeof value === 'string' ? value : Buffer.from(value).toString();
}
