declare module 'pino-roll' {
  import type { DestinationStream } from 'pino';

  interface RollingFile extends DestinationStream {
    end(): void;
    once(event: 'close' | 'error', listener: (error?: Error) => void): this;
  }

  /** Opens a numbered file, and starts the next one when it reaches `size`. */
  export default function roll(options: {
    readonly file: string;
    readonly size: string;
    readonly limit: { readonly count: number };
  }): Promise<RollingFile>;
}
