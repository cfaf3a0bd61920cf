import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { expect, test } from 'vitest';
import { tikvProtocol } from './tikv-protocol.js';

test.each([
  [false, 0n, 'ok'],
  [true, 7n, 'ok'],
  [true, 0n, 'only prewritten'],
])('a prewrite with tryOnePc %s and onePcCommitTs %s is shown as "%s"', (tryOnePc, onePcCommitTs, text) => {
  const { path, request, response } = commands.KvPrewrite;
  const sent = kvrpcpb.PrewriteRequest.fromPartial({ mutations: [{ key: Uint8Array.of(1) }], tryOnePc });
  const received = kvrpcpb.PrewriteResponse.fromPartial({ onePcCommitTs });
  const [prewrite] = tikvProtocol.requests(path, request.encode(sent));
  expect(prewrite?.outcome(response.encode(received))).toEqual({ text, ok: true });
});
