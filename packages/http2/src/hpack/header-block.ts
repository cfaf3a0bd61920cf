import { FieldRole } from './header-field.js';
import type { HeaderField } from './header-field.js';

/** A decoded header block. Identical blocks on one connection may share one object. */
export class HeaderBlock {
  /** The fields in order. Empty if the block is too large. */
  readonly fields: readonly HeaderField[];
  /** The pseudo-header fields that are present, as a bit mask of their roles. */
  readonly pseudo: number;
  /** Whether the block is valid according to RFC 9113. */
  readonly isWellFormed: boolean;
  /** Whether the fields exceeded the size limit and were dropped. */
  readonly isTooLarge: boolean;
  /** The value of content-length, or -1 if it is absent. */
  readonly contentLength: number;
  /** A slot in which the application can cache its interpretation of the fields. */
  reading: unknown = undefined;

  constructor(fields: readonly HeaderField[], isTooLarge: boolean) {
    this.fields = isTooLarge ? [] : fields;
    this.isTooLarge = isTooLarge;
    let pseudo = 0;
    let contentLength = -1;
    let isWellFormed = true;
    let hasRegular = false;
    for (const field of this.fields) {
      if ((field.role & FieldRole.pseudo) === 0) hasRegular = true;
      else if (hasRegular || (pseudo & field.role) !== 0) isWellFormed = false;
      pseudo |= field.role & FieldRole.pseudo;
      if (!field.isWellFormed) isWellFormed = false;
      else if (field.role === FieldRole.contentLength) {
        const length = Number(field.value);
        if (contentLength >= 0 && contentLength !== length) isWellFormed = false;
        contentLength = length;
      }
    }
    this.pseudo = pseudo;
    this.contentLength = contentLength;
    this.isWellFormed = isWellFormed;
  }

  /** Returns the value of the first field with that name. */
  get(name: string): string | undefined {
    return this.fields.find((field) => field.name === name)?.value;
  }
}
