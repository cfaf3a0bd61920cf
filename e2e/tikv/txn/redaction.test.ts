import { describe, expect, test } from 'vitest';
import { failure, withTxn } from './txn-setup.js';

const words = 'default not found: key:736563726574';

describe('error texts from stores are redacted', () => {
  test.each([
    ['nowhere', {}, words, words],
    ['everywhere', { redactKeys: 'on' }, '?', '?'],
    ['in transactions', { txn: { redactKeys: 'marker' } }, `‹${words}›`, words],
    ['in raw calls', { redactKeys: 'on', txn: { redactKeys: 'off' } }, words, '?'],
  ] as const)('%s', async (_where, options, inTxn, inRaw) =>
    withTxn(async ({ client, setup }) => {
      setup.respond = ({ command }) => command.response.fromPartial({ error: words });
      const messageOf = async (call: Promise<unknown>): Promise<string> => (await failure(call)).message;
      expect(await messageOf(client.txn.history('secret'))).toBe(`MvccGetByKey: ${inTxn}`);
      expect(await messageOf(client.txn.deleteRange({ start: 'a', end: 'b' }))).toBe(`KvDeleteRange: ${inTxn}`);
      expect(await messageOf(client.raw.get('secret'))).toBe(`RawGet: ${inRaw}`);
      expect(await messageOf(client.raw.batchDelete(['secret']))).toBe(`RawBatchDelete: ${inRaw}`);
    }, options),
  );
});
