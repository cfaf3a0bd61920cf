const escapes: Readonly<Record<string, string>> = {
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '\\': '\\\\',
  '"': '\\"',
};

/** Quotes bytes as Go's `%q` does: printable text stays, and the rest is escaped. */
export function quote(bytes: Uint8Array): string {
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('utf8');
  // A replacement character is either literal or the result of invalid UTF-8.
  const clean = !text.includes('\ufffd');
  return `"${clean ? escape(text) : escapeMixed(bytes)}"`;
}

function escape(text: string): string {
  return text.replace(/[^ !#-[\]-~]/gu, (character) => {
    const known = escapes[character];
    if (known !== undefined) return known;
    if (/[\p{L}\p{M}\p{N}\p{P}\p{S}]/u.test(character)) return character;
    const code = character.codePointAt(0)!;
    if (code < 0x80) return `\\x${hex(code, 2)}`;
    return code < 0x1_0000 ? `\\u${hex(code, 4)}` : `\\U${hex(code, 8)}`;
  });
}

/** Like `escape`, but escapes invalid UTF-8 byte by byte. */
function escapeMixed(bytes: Uint8Array): string {
  const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  let text = '';
  for (let at = 0; at < bytes.length;) {
    const first = bytes[at]!;
    const length = first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    try {
      text += escape(decoder.decode(bytes.subarray(at, at + length)));
      at += length;
    } catch {
      text += `\\x${hex(first, 2)}`;
      at++;
    }
  }
  return text;
}

function hex(value: number, digits: number): string {
  return value.toString(16).padStart(digits, '0');
}
