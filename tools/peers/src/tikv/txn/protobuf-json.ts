import { fileURLToPath } from 'node:url';
import protobuf from 'protobufjs';
import type { Command } from '@tikv-client/kvproto';
import { kvrpcpb } from '@tikv-client/kvproto';

const folder = fileURLToPath(new URL('../../../../../packages/kvproto/proto', import.meta.url));
const root = new protobuf.Root();
root.resolvePath = (_origin, file) => (file.startsWith('/') ? file : `${folder}/${file}`);
root.loadSync('kvrpcpb.proto', { keepCase: true });

/**
 * Options for protobuf JSON with the proto files' field names: bytes in base64, and 64-bit integers and enums as
 * strings.
 */
const asText = { longs: String, enums: String, bytes: String, defaults: true } as const;

function written(type: string, json: object): Uint8Array {
  const message = root.lookupType(`kvrpcpb.${type}`);
  return message.encode(message.fromObject(json)).finish();
}

export function requestFromJson<Req>(command: Command<Req, unknown>, type: string, json: object): Req {
  return command.request.decode(written(`${type}Request`, json));
}

export function contextFromJson(json: object): kvrpcpb.Context {
  return kvrpcpb.Context.decode(written('Context', json));
}

export function responseToJson<Res>(command: Command<unknown, Res>, type: string, response: Res): object {
  const message = root.lookupType(`kvrpcpb.${type}Response`);
  return message.toObject(message.decode(command.response.encode(response)), asText);
}
