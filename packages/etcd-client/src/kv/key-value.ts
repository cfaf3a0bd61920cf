import { isUtf8 } from 'node:buffer';
import { copyBytes } from '@tikv-client/codec';
import type { OwnedBytes } from '@tikv-client/codec';
import type { mvccpb } from '@tikv-client/etcd-proto';
import { exactText } from './exact-text.js';
import { inspectAs } from './inspect-as.js';

/** A key with its value and revisions. The caller owns the bytes. */
export class KeyValue {
  static {
    inspectAs(this.prototype, 'KeyValue', (kv) => {
      const { key, value, createRevision, modRevision, version, lease } = kv;
      const shownKey = isUtf8(key) ? { keyText: kv.keyText } : { key };
      const shownValue = isUtf8(value) ? { text: kv.text } : { value };
      return { ...shownKey, ...shownValue, createRevision, modRevision, version, lease };
    });
  }
  /** The key. */
  readonly key: OwnedBytes;
  /** The value. */
  readonly value: OwnedBytes;
  /** The revision at which the key was created. Deleting and rewriting the key resets it. */
  readonly createRevision: bigint;
  /** The revision of the key's last write. */
  readonly modRevision: bigint;
  /** The number of writes since the key was created, starting at 1. */
  readonly version: bigint;
  /** The ID of the key's lease, or 0 if it has none. */
  readonly lease: bigint;

  constructor(kv: mvccpb.KeyValue) {
    // Copy the bytes, so that they do not retain the whole response.
    this.key = copyBytes(kv.key);
    this.value = copyBytes(kv.value);
    this.createRevision = kv.createRevision;
    this.modRevision = kv.modRevision;
    this.version = kv.version;
    this.lease = kv.lease;
  }

  /** The key, decoded like `text`. */
  get keyText(): string {
    return exactText(this.key);
  }

  /**
   * The value, decoded as UTF-8. A leading U+FEFF is kept. Each invalid byte becomes a lone surrogate, so that a call rejects the string
   * instead of writing other bytes. Use `value` for binary data.
   */
  get text(): string {
    return exactText(this.value);
  }

  /** Returns a form for `JSON.stringify`, with bytes and 64-bit numbers as strings. */
  toJSON(): Record<string, string> {
    const { keyText, text, createRevision, modRevision, version, lease } = this;
    const numbers = { createRevision, modRevision, version, lease };
    const texts = Object.entries(numbers).map(([name, value]) => [name, String(value)] as const);
    return { key: keyText, value: text, ...Object.fromEntries(texts) };
  }
}

export function keyValueOf(kv: mvccpb.KeyValue | undefined): KeyValue | undefined {
  return kv === undefined ? undefined : new KeyValue(kv);
}
