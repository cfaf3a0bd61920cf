/** gRPC metadata, as ordered pairs of a lower-case name and a value. Names that end in `-bin` have binary values. */
export type Metadata = ReadonlyArray<readonly [name: string, value: string | Uint8Array]>;

/** Metadata as pairs, or as a plain object. In an object, an array repeats its name and `undefined` omits it. */
export type MetadataInit =
  | Metadata
  | Readonly<Record<string, string | Uint8Array | ReadonlyArray<string | Uint8Array> | undefined>>;

/**
 * Converts a plain object, or an iterable such as a `Map`, to pairs. Names and values are validated when they are sent.
 */
export function toMetadata(init: MetadataInit): Metadata {
  if (Array.isArray(init) || typeof init !== 'object' || init === null) return init as Metadata;
  if (Symbol.iterator in init) return [...(init as Metadata)];
  return Object.entries(init).flatMap(([name, values]) =>
    values === undefined ? [] : [values].flat().map((value) => [name, value] as const),
  );
}
