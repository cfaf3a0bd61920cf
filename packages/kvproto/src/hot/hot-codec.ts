import type { Codec } from '@tikv-client/wire';
import type { ReverseWriter } from './reverse-writer.js';

/** A hand-written codec for a message. It writes the same bytes and accepts the same input as the generated one. */
export interface HotCodec<T> {
  /** Writes the fields, last one first. */
  write(message: T, writer: ReverseWriter): void;
  /** Omitted if the generated decoder is as fast. */
  readonly decode?: Codec<T>['decode'];
}
