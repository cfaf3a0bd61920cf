/**
 * A `Uint8Array` that a call returns. It is never backed by a `SharedArrayBuffer`, so it type-checks as the body of a
 * `Response`, a part of a `Blob` or an input of Web Crypto. Every `Uint8Array` can be assigned to it.
 */
export type OwnedBytes = Uint8Array & {
  // With `ArrayBuffer`, a program could not assign its own arrays to a variable or test double that has a result's type.
  // oxlint-disable-next-line typescript/no-explicit-any
  readonly buffer: any;
};
