import type { ScriptArgs } from '@tikv-client/simulator';

/** `v*300` means `v` repeated 300 times, and `-` means empty. */
export function bytesOf(text: string): Uint8Array {
  const repeated = /^(.)\*(\d+)$/.exec(text);
  if (repeated !== null) return Buffer.from(repeated[1]!.repeat(Number(repeated[2])));
  return Buffer.from(text === '-' ? '' : text);
}

export function textOf(bytes: Uint8Array): string {
  const text = Buffer.from(bytes).toString();
  if (text.length > 32 && text === text[0]!.repeat(text.length)) return `${text[0]}*${text.length}`;
  return text === '' ? '-' : text;
}

/** The bytes of a named argument, or empty if it is missing. */
export function bytesIn(args: ScriptArgs, name: string): Uint8Array {
  return bytesOf(args.text(name) ?? '');
}
