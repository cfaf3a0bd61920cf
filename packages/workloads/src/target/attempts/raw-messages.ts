/**
 * A key-value pair in a raw request or response. The message types in this file have only the fields that a recorder
 * reads. They are structural, so that the client's messages fit. Field names are kvrpcpb's in camel case.
 */
export interface RawPairMessage {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

export interface RawRequestMessage {
  readonly key?: Uint8Array;
  readonly value?: Uint8Array;
  readonly keys?: readonly Uint8Array[];
  readonly pairs?: readonly RawPairMessage[];
  readonly startKey?: Uint8Array;
  readonly endKey?: Uint8Array;
  readonly limit?: number;
  readonly keyOnly?: boolean;
  readonly reverse?: boolean;
  readonly previousNotExist?: boolean;
  readonly previousValue?: Uint8Array;
  readonly delete?: boolean;
  readonly cf?: string;
}

export interface RawResponseMessage {
  readonly regionError?: object | undefined;
  readonly error?: string;
  readonly value?: Uint8Array;
  readonly notFound?: boolean;
  readonly pairs?: readonly RawPairMessage[];
  readonly kvs?: readonly RawPairMessage[];
  readonly succeed?: boolean;
  readonly previousNotExist?: boolean;
  readonly previousValue?: Uint8Array;
}

/** One attempt of a request, as an interceptor sees it. */
export interface AttemptCall {
  /** The store and region that the attempt is sent to. */
  readonly target: { readonly storeId: bigint; readonly regionId: bigint; readonly address: string };
  /** The TiKV command. */
  readonly command: { readonly name: string };
  /** The request message. */
  readonly request: unknown;
  /** The attempt's number within its call, starting at 1. */
  readonly attempt: number;
}

/** An interceptor around each attempt, in the form that `tikv-client` accepts. */
export interface AttemptInterceptor {
  /** The interceptor's name. */
  readonly name: string;
  /** Handles one attempt. It must call `next` to send it. */
  intercept<Call extends AttemptCall>(call: Call, next: (call: Call) => Promise<unknown>): Promise<unknown>;
}

/** Returns the kind of a region error: the name of the field that is set besides the message, or `other`. */
export function regionErrorKindOf(error: object): string {
  for (const [name, value] of Object.entries(error)) {
    if (name !== 'message' && typeof value === 'object' && value !== null) return name;
  }
  return 'other';
}
