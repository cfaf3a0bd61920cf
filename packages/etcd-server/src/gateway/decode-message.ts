import { BinaryReader, defaultDecodeLimits } from '@tikv-client/wire';
import { fieldsOf } from './message-fields.js';
import type { Field } from './message-fields.js';

const delimited = 2;
/** No size limits apply, because this member produced the messages. */
const limits = { ...defaultDecodeLimits, maxBytes: Infinity, maxValues: Infinity };

/**
 * Converts a message to protobuf JSON: proto field names, 64-bit integers as strings, bytes as base64, and no default
 * values.
 */
export function decodeMessage(bytes: Uint8Array, message: string): string {
  return new MessageReader(bytes).object(bytes.length, message);
}

/** Converts an encoded message to JSON, starting at the position of `reader`. */
export class MessageReader {
  readonly reader: BinaryReader;
  readonly #bytes: Buffer;

  constructor(bytes: Uint8Array) {
    this.reader = new BinaryReader(bytes, limits);
    this.#bytes = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /** Reads a message of `length` bytes as a JSON object. */
  object(length: number, message: string): string {
    const { reader } = this;
    const { byNumber } = fieldsOf(message);
    const members: { readonly field: Field; text: string }[] = [];
    let last: (typeof members)[number] | undefined;
    const end = reader.open(length);
    while (reader.pos < end) {
      const tag = reader.uint32();
      const field = byNumber.get(tag >>> 3);
      if (field === undefined) {
        reader.skip(tag);
        continue;
      }
      const text = this.values(tag, field);
      if (text === '') continue;
      if (last?.field !== field) last = members.find((member) => member.field === field);
      if (last === undefined) members.push((last = { field, text }));
      else last.text = field.isRepeated ? `${last.text},${text}` : text;
    }
    reader.close(end);
    let text = '{';
    for (const { field, text: values } of members) {
      if (text.length > 1) text += ',';
      text += field.isRepeated ? `"${field.name}":[${values}]` : `"${field.name}":${values}`;
    }
    return `${text}}`;
  }

  /** Reads the value after a tag. The values of a packed field are joined with commas. */
  values(tag: number, field: Field): string {
    if ((tag & 7) !== delimited || field.type === 'bytes' || field.type === 'string' || field.type === 'message')
      return this.#value(field);
    const values: string[] = [];
    const packed = this.reader.open(this.reader.uint32());
    while (this.reader.pos < packed) values.push(this.#value(field));
    this.reader.close(packed);
    return values.join();
  }

  /** Bytes from `start` to `end` in base64. */
  base64(start: number, end: number): string {
    return this.#bytes.toString('base64', start, end);
  }

  #value({ type, typeName, enumNames }: Field): string {
    const { reader } = this;
    switch (type) {
      case 'message':
        return this.object(reader.uint32(), typeName);
      case 'bytes': {
        const end = reader.delimited();
        const start = reader.pos;
        reader.pos = end;
        return `"${this.base64(start, end)}"`;
      }
      case 'string':
        return JSON.stringify(reader.string());
      case 'bool':
        return String(reader.bool());
      case 'int64':
      case 'uint64': {
        // Most values are small, and formatting a bigint is slower.
        const number = reader.compactUint64();
        return `"${typeof number === 'bigint' && type === 'int64' ? BigInt.asIntN(64, number) : number}"`;
      }
      case 'enum': {
        const number = reader.int32();
        const name = enumNames?.get(number);
        return name === undefined ? String(number) : `"${name}"`;
      }
      default:
        return String(reader[type]());
    }
  }
}
