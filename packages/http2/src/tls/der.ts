/** One element of DER, the encoding of X.509. `content` is a view. */
export interface DerElement {
  readonly tag: number;
  readonly content: Buffer;
}

/** Splits `bytes` into consecutive elements. Throws a `RangeError` if they are truncated or not DER. */
export function readElements(bytes: Buffer): DerElement[] {
  const elements: DerElement[] = [];
  for (let at = 0; at < bytes.length;) {
    const tag = bytes.readUInt8(at);
    const first = bytes.readUInt8(at + 1);
    const lengthBytes = first < 0x80 ? 0 : first - 0x80;
    if ((tag & 0x1f) === 0x1f || first === 0x80 || lengthBytes > 3) throw new RangeError('unsupported DER element');
    const start = at + 2 + lengthBytes;
    at = start + (lengthBytes === 0 ? first : bytes.readUIntBE(at + 2, lengthBytes));
    if (at > bytes.length) throw new RangeError('truncated DER element');
    elements.push({ tag, content: bytes.subarray(start, at) });
  }
  return elements;
}

/** The members of the one `SEQUENCE` in `bytes`. Throws a `RangeError` for anything else. */
export function readSequence(bytes: Buffer): DerElement[] {
  const [sequence, ...rest] = readElements(bytes);
  if (sequence?.tag !== 0x30 || rest.length > 0) throw new RangeError('expected one DER sequence');
  return readElements(sequence.content);
}
