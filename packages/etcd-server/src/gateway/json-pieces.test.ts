import { description } from '@tikv-client/etcd-proto';
import { SeededRandom } from '@tikv-client/runtime';
import { BinaryWriter } from '@tikv-client/wire';
import { expect, test } from 'vitest';
import { decodeMessage } from './decode-message.js';
import { jsonPieces, pieceLength, shortBytes } from './json-pieces.js';
import { fieldsOf } from './message-fields.js';

/**
 * Generates a message with fields in any order, including repeated and unknown ones, and both short and long bytes and
 * lists.
 */
function randomMessage(random: SeededRandom, name: string, depth: number): Uint8Array {
  const writer = new BinaryWriter();
  const fields = [...fieldsOf(name).byNumber.values()];
  for (let left = random.below(6); left > 0; left -= 1) {
    if (random.below(8) === 0) writer.uint32((1_000 << 3) | 2).bytes(Buffer.from('unknown'));
    const field = fields[random.below(fields.length)];
    if (field === undefined) continue;
    const isNested = field.type === 'message';
    if (isNested && depth === 0) continue;
    const isList = field.isRepeated && random.below(3) === 0;
    const value = isNested ? randomMessage(random, field.typeName, depth - 1) : randomValue(random);
    const times = isList ? random.below(value.length > 100 ? 3 : 3_000) : 1;
    for (let time = 0; time < times; time += 1) {
      if (isNested || field.type === 'bytes') writer.uint32((field.number << 3) | 2).bytes(value);
      else if (field.type === 'string') writer.uint32((field.number << 3) | 2).string(`"é${random.below(100)}`);
      else writer.uint32(field.number << 3).int64(BigInt(random.below(5)) - 1n);
    }
  }
  return writer.finish();
}

function randomValue(random: SeededRandom): Uint8Array {
  const maxLength = random.below(4) === 0 ? 3 * shortBytes : 50;
  return new Uint8Array(random.below(maxLength)).fill(random.below(256));
}

test('the pieces of any message join to its JSON, and their size is bounded', () => {
  const random = new SeededRandom(1);
  const names = Object.values(description.methods).map(([, response]) => response!);
  let long = 0;
  for (let round = 0; round < 200; round += 1) {
    const name = names[round % names.length]!;
    const message = randomMessage(random, name, 4);
    const pieces = [...jsonPieces(message, name)];
    // Compare with `===`, so that a failure does not print a diff of megabytes.
    expect(pieces.join('') === decodeMessage(message, name), `message ${round}`).toBe(true);
    for (const piece of pieces) expect(piece.length).toBeLessThan(8 * pieceLength);
    if (pieces.length > 2) long += 1;
  }
  expect(long).toBeGreaterThan(5);
});
