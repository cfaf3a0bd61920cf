/** The element types of the fixture's tuple keys. */
export const elementTypes = ['string', 'integer', 'bigint', 'number', 'boolean', 'bytes'] as const;

type Key = readonly [string, number, bigint, number, boolean, Uint8Array];

const keys: readonly Key[] = [
  ['', -256, -(2n ** 64n), -Infinity, false, Uint8Array.of()],
  ['ada', -1, -1n, -0.5, false, Uint8Array.of(0)],
  ['ada', 2, 0n, 0, true, Uint8Array.of(0, 255)],
  ['ada', 10, 2n ** 64n - 1n, 1.5, true, Uint8Array.of(255, 0, 1)],
  ['ada\0m', Number.MAX_SAFE_INTEGER, 2n ** 200n, Infinity, false, Uint8Array.of(13, 10)],
  ['größe 😀', 0, 255n, 1e-300, true, Uint8Array.of(1)],
];

/** The rows under `order/`, in key order. The fixture holds their bytes, so never change them. */
export const tupleRows = keys.map((key, position) => ({ key, value: { position, note: `値 ${key[0]}` } }));
