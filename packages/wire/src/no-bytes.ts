/** A shared empty byte string. */
export const noBytes: Uint8Array = new Uint8Array(0);
