/**
 * The special roles of header fields in HTTP/2. Pseudo-header roles are bits, so that a block can hold them in a mask.
 */
export const FieldRole = {
  regular: 0,
  method: 1,
  scheme: 2,
  path: 4,
  authority: 8,
  status: 16,
  unknownPseudo: 32,
  /** All of the above that are pseudo-header fields. */
  pseudo: 63,
  contentLength: 64,
  te: 128,
  /** Fields of an HTTP/1.1 connection, which HTTP/2 forbids. */
  connection: 256,
} as const;

const roles: ReadonlyMap<string, number> = new Map<string, number>([
  [':method', FieldRole.method],
  [':scheme', FieldRole.scheme],
  [':path', FieldRole.path],
  [':authority', FieldRole.authority],
  [':status', FieldRole.status],
  ['content-length', FieldRole.contentLength],
  ['te', FieldRole.te],
  ['connection', FieldRole.connection],
  ['keep-alive', FieldRole.connection],
  ['proxy-connection', FieldRole.connection],
  ['transfer-encoding', FieldRole.connection],
  ['upgrade', FieldRole.connection],
]);

/** A field of a header block. Its strings are Latin-1, with one character per octet. */
export class HeaderField {
  /** The field's name. */
  readonly name: string;
  /** The field's value. */
  readonly value: string;
  /** The field's role as a bit, which identifies pseudo-headers and other special fields. */
  readonly role: number;
  /** Whether the field is valid according to RFC 9113, sections 8.2 and 8.3. */
  readonly isWellFormed: boolean;
  readonly #isNameWellFormed: boolean;

  constructor(name: string, value: string, sameName?: HeaderField) {
    this.name = sameName?.name ?? name;
    this.value = value;
    this.role =
      sameName?.role ?? roles.get(name) ?? (name.startsWith(':') ? FieldRole.unknownPseudo : FieldRole.regular);
    this.#isNameWellFormed = sameName === undefined ? isName(name) : sameName.#isNameWellFormed;
    this.isWellFormed = this.#isNameWellFormed && isValue(value) && suits(this.role, value);
  }

  /** The field's size in a header table or list (RFC 7541, section 4.1). */
  get size(): number {
    return this.name.length + this.value.length + 32;
  }
}

function isName(name: string): boolean {
  for (let i = 0; i < name.length; i++) {
    const char = name.charCodeAt(i);
    const isUpperCase = char >= 0x41 && char <= 0x5a;
    if (char <= 0x20 || char >= 0x7f || isUpperCase || (char === 0x3a && i > 0)) return false;
  }
  return name.length > 0;
}

function isValue(value: string): boolean {
  for (let i = 0; i < value.length; i++) {
    const char = value.charCodeAt(i);
    if (char === 0 || char === 0x0a || char === 0x0d) return false;
  }
  return true;
}

function suits(role: number, value: string): boolean {
  switch (role) {
    case FieldRole.path:
      return value.length > 0;
    case FieldRole.te:
      return value === 'trailers';
    case FieldRole.contentLength:
      return /^\d{1,15}$/.test(value);
    default:
      return role !== FieldRole.connection && role !== FieldRole.unknownPseudo;
  }
}
