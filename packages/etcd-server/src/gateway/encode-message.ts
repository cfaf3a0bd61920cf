import { description } from '@tikv-client/etcd-proto';
import { BinaryWriter } from '@tikv-client/wire';
import { valuesPerStep } from './json-syntax.js';
import type { JsonNode } from './json-syntax.js';
import { fieldsOf } from './message-fields.js';
import type { Field } from './message-fields.js';

/**
 * Thrown for JSON that does not match the message type. The text is that of Go's protojson, because clients may match
 * on it.
 */
export class JsonMessageError extends Error {
  override readonly name = 'JsonMessageError';
}

type ScalarType = Exclude<Field['type'], 'message'>;

const varint = 0;
const delimited = 2;
const limits = {
  int32: [-(2n ** 31n), 2n ** 31n - 1n],
  uint32: [0n, 2n ** 32n - 1n],
  int64: [-(2n ** 63n), 2n ** 63n - 1n],
  uint64: [0n, 2n ** 64n - 1n],
} as const;

/**
 * Encodes protobuf JSON as a binary message. It accepts proto and camel-case field names and, like etcd, ignores
 * unknown fields. `text` is the source of `json`. The caller should yield to the event loop after each step of the
 * generator.
 * @throws JsonMessageError
 */
export function* encodeMessage(json: JsonNode, message: string, text: string): Generator<undefined, Uint8Array> {
  const writer = new BinaryWriter();
  yield* new Encoder(text, json.at).message(writer, json, message);
  return writer.finish();
}

class Encoder {
  readonly #text: string;
  readonly #begin: number;
  #values = 0;

  constructor(text: string, begin: number) {
    this.#text = text;
    this.#begin = begin;
  }

  *message(writer: BinaryWriter, { value, at, text }: JsonNode, message: string): Generator<undefined, void> {
    if (value.kind !== 'object') throw this.#syntax(at, `unexpected token ${tokenOf(value, text)}`);
    const { byName } = fieldsOf(message);
    const seen = new Set<Field | string>();
    for (const [name, member] of value.members) {
      const field = byName.get((name.value as { readonly string: string }).string);
      if (field === undefined) continue;
      if (seen.has(field)) throw this.#error(name.at, `duplicate field ${name.text}`);
      seen.add(field);
      if (member.value.kind === 'null') continue;
      if (field.union !== undefined) {
        const taken = `error parsing ${name.text}, oneof ${field.union} is already set`;
        if (seen.has(field.union)) throw this.#error(name.at, taken);
        seen.add(field.union);
      }
      const { type } = field;
      if (!field.isRepeated && type !== 'message') this.#scalar(writer, field, type, member);
      else yield* this.#field(writer, field, member);
    }
  }

  *#field(writer: BinaryWriter, field: Field, node: JsonNode): Generator<undefined, void> {
    if (field.isRepeated && node.value.kind !== 'array')
      throw this.#syntax(node.at, `unexpected token ${tokenOf(node.value, node.text)}`);
    const items = field.isRepeated && node.value.kind === 'array' ? node.value.items : [node];
    const { type } = field;
    for (const item of items) {
      this.#values += 1;
      if (this.#values % valuesPerStep === 0) yield;
      if (type !== 'message') {
        this.#scalar(writer, field, type, item);
        continue;
      }
      writer.uint32(((field.number << 3) | delimited) >>> 0).fork();
      yield* this.message(writer, item, field.typeName);
      writer.join();
    }
  }

  #scalar(writer: BinaryWriter, field: Field, type: ScalarType, node: JsonNode): void {
    const { value, text } = node;
    const tag = (wireType: number): BinaryWriter => writer.uint32(((field.number << 3) | wireType) >>> 0);
    switch (type) {
      case 'string':
        if (value.kind !== 'string') throw this.#invalid(field, node);
        tag(delimited).string(value.string);
        return;
      case 'bytes': {
        const bytes = value.kind === 'string' ? bytesOf(value.string) : undefined;
        if (bytes === undefined) throw this.#invalid(field, node);
        tag(delimited).bytes(bytes);
        return;
      }
      case 'bool':
        if (value.kind !== 'boolean') throw this.#invalid(field, node);
        tag(varint).bool(text === 'true');
        return;
      case 'enum': {
        const names = description.enums[field.typeName]!;
        if (value.kind === 'string') {
          const number = names[value.string];
          if (number !== undefined) tag(varint).int32(number);
          return;
        }
        const number = value.kind === 'number' ? integerOf(text, 'int32') : undefined;
        if (number === undefined) throw this.#invalid(field, node);
        tag(varint).int32(Number(number));
        return;
      }
      default: {
        const written = value.kind === 'string' ? value.string : value.kind === 'number' ? text : '';
        const number = integerOf(written, type);
        if (number === undefined) throw this.#invalid(field, node);
        if (type === 'int64' || type === 'uint64') tag(varint)[type](number);
        else tag(varint)[type](Number(number));
      }
    }
  }

  #invalid({ type, name }: Field, { at, text }: JsonNode): JsonMessageError {
    return this.#error(at, `invalid value for ${type} field ${name}: ${text}`);
  }

  #error(at: number, what: string): JsonMessageError {
    return new JsonMessageError(`proto: (${this.#position(at)}): ${what}`);
  }

  #syntax(at: number, what: string): JsonMessageError {
    return new JsonMessageError(`proto: syntax error (${this.#position(at)}): ${what}`);
  }

  #position(at: number): string {
    const lines = this.#text.slice(this.#begin, at).split('\n');
    return `line ${lines.length}:${lines.at(-1)!.length + 1}`;
  }
}

/** The first token of a value. */
function tokenOf({ kind }: JsonNode['value'], text: string): string {
  return kind === 'array' || kind === 'object' ? text.slice(0, 1) : text;
}

/** Decodes standard or URL-safe base64, with or without padding. */
function bytesOf(text: string): Uint8Array | undefined {
  if (!/^[\w+/-]*={0,2}$/.test(text) || text.replace(/=+$/, '').length % 4 === 1) return undefined;
  return Buffer.from(text, 'base64');
}

/** Parses an integer, including forms such as `1.0` and `1e3`. */
function integerOf(text: string, type: keyof typeof limits): bigint | undefined {
  let value: bigint;
  if (/^-?(?:0|[1-9]\d*)$/.test(text)) value = BigInt(text);
  else if (/^-?(?:0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?$/.test(text) && Number.isSafeInteger(Number(text)))
    value = BigInt(Number(text));
  else return undefined;
  const [min, max] = limits[type];
  return value >= min && value <= max ? value : undefined;
}
