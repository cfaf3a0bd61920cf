import type { X509Certificate } from 'node:crypto';

const maxBytes = 16 * 1024 * 1024;
const bytesPerMs = 0.1;
/** The memory of a parsed certificate, in addition to twice its encoding. */
const overheadBytes = 4_096;

/** A token bucket for the memory that Node leaks with certificates: 16 MiB at first, and then about one chain a minute. */
export class LeakAllowance {
  #bytes = maxBytes;
  #filledAt = 0;

  isLeft(now: number): boolean {
    this.#bytes = Math.min(maxBytes, this.#bytes + Math.max(0, now - this.#filledAt) * bytesPerMs);
    this.#filledAt = now;
    return this.#bytes > 0;
  }

  charge(leaked: readonly X509Certificate[]): void {
    for (const { raw } of leaked) this.#bytes -= 2 * raw.length + overheadBytes;
  }
}
