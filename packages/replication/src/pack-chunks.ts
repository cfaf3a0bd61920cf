/**
 * Repacks a stream into chunks of `size` bytes, however large its own chunks are. The last chunk may be shorter. With
 * `reuses`, the chunks share one buffer, so each is valid only until the next is requested.
 */
export async function* packChunks(
  chunks: AsyncIterable<Uint8Array>,
  size: number,
  { reuses = false }: { readonly reuses?: boolean } = {},
): AsyncGenerator<Uint8Array> {
  let piece = new Uint8Array(size);
  let filled = 0;
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length;) {
      const taken = chunk.subarray(at, at + size - filled);
      piece.set(taken, filled);
      filled += taken.length;
      at += taken.length;
      if (filled === size) {
        yield piece;
        if (!reuses) piece = new Uint8Array(size);
        filled = 0;
      }
    }
  }
  if (filled > 0) yield piece.subarray(0, filled);
}
