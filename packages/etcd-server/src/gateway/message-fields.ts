import { description } from '@tikv-client/etcd-proto';

/** How a field is written in protobuf and in JSON. */
export interface Field {
  readonly number: number;
  readonly name: string;
  readonly type: 'bool' | 'bytes' | 'string' | 'int32' | 'uint32' | 'int64' | 'uint64' | 'enum' | 'message';
  readonly isRepeated: boolean;
  /** The full name of its message or enum type. Empty for a scalar. */
  readonly typeName: string;
  /** Full name of the oneof it belongs to. */
  readonly union: string | undefined;
  /** The names of its enum's values, by number. */
  readonly enumNames: ReadonlyMap<number, string> | undefined;
}

export interface MessageFields {
  readonly byNumber: ReadonlyMap<number, Field>;
  /** By proto name and by camel-case name. */
  readonly byName: ReadonlyMap<string, Field>;
}

const known = new Map<string, MessageFields>(
  Object.entries(description.messages).map(([name, written]) => {
    const fields = written.map(fieldOf);
    const names = fields.flatMap((field): [string, Field][] => [
      [field.name, field],
      [field.name.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase()), field],
    ]);
    return [name, { byNumber: new Map(fields.map((field) => [field.number, field])), byName: new Map(names) }];
  }),
);

/** The fields of a message by its full name. */
export function fieldsOf(message: string): MessageFields {
  return known.get(message)!;
}

function fieldOf(written: string): Field {
  const [number, name, type, typeName = '', union] = written.split(' ');
  const isRepeated = type!.endsWith('*');
  const kind = type!.replace('*', '') as Field['type'];
  const values = kind === 'enum' ? Object.entries(description.enums[typeName]!) : undefined;
  const enumNames = values && new Map(values.map(([valueName, value]) => [value, valueName]));
  return { number: Number(number), name: name!, type: kind, isRepeated, typeName, union, enumNames };
}
