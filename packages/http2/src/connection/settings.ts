import { ConnectionError, ErrorCode } from '../frames/connection-error.js';
import { readUint32, writeUint32 } from '../frames/frame.js';

/** Parameters of SETTINGS (RFC 9113, section 6.5.2). */
const Setting = {
  HEADER_TABLE_SIZE: 1,
  ENABLE_PUSH: 2,
  MAX_CONCURRENT_STREAMS: 3,
  INITIAL_WINDOW_SIZE: 4,
  MAX_FRAME_SIZE: 5,
  MAX_HEADER_LIST_SIZE: 6,
} as const;

/** The values in a peer's SETTINGS frame. An absent value is unchanged. */
export interface PeerSettings {
  headerTableBytes?: number;
  maxConcurrentStreams?: number;
  streamWindowBytes?: number;
  maxFrameBytes?: number;
}

export interface OwnSettings {
  readonly isServer: boolean;
  readonly maxConcurrentStreams: number;
  readonly streamWindowBytes: number;
  readonly maxHeaderListBytes: number;
}

/** The payload of our SETTINGS. */
export function writeSettings(own: OwnSettings): Buffer {
  const pairs: readonly (readonly [number, number])[] = [
    own.isServer ? [Setting.MAX_CONCURRENT_STREAMS, own.maxConcurrentStreams] : [Setting.ENABLE_PUSH, 0],
    [Setting.INITIAL_WINDOW_SIZE, own.streamWindowBytes],
    [Setting.MAX_HEADER_LIST_SIZE, own.maxHeaderListBytes],
  ];
  const payload = Buffer.alloc(pairs.length * 6);
  for (const [i, [name, value]] of pairs.entries()) {
    payload[i * 6 + 1] = name;
    writeUint32(payload, i * 6 + 2, value);
  }
  return payload;
}

/** Throws `ConnectionError` for values that the protocol forbids. */
export function readSettings(bytes: Buffer, start: number, end: number, isFromServer: boolean): PeerSettings {
  if ((end - start) % 6 !== 0) throw new ConnectionError(ErrorCode.FRAME_SIZE_ERROR, 'SETTINGS has an invalid length');
  const settings: PeerSettings = {};
  for (let at = start; at < end; at += 6) {
    const name = bytes.readUInt16BE(at);
    const value = readUint32(bytes, at + 2);
    switch (name) {
      case Setting.HEADER_TABLE_SIZE:
        settings.headerTableBytes = value;
        break;
      case Setting.ENABLE_PUSH:
        if (value > (isFromServer ? 0 : 1))
          throw new ConnectionError(ErrorCode.PROTOCOL_ERROR, `invalid SETTINGS_ENABLE_PUSH: ${value}`);
        break;
      case Setting.MAX_CONCURRENT_STREAMS:
        settings.maxConcurrentStreams = value;
        break;
      case Setting.INITIAL_WINDOW_SIZE:
        if (value > 2 ** 31 - 1)
          throw new ConnectionError(ErrorCode.FLOW_CONTROL_ERROR, `invalid SETTINGS_INITIAL_WINDOW_SIZE: ${value}`);
        settings.streamWindowBytes = value;
        break;
      case Setting.MAX_FRAME_SIZE:
        if (value < 16_384 || value > 2 ** 24 - 1) {
          throw new ConnectionError(ErrorCode.PROTOCOL_ERROR, `invalid SETTINGS_MAX_FRAME_SIZE: ${value}`);
        }
        settings.maxFrameBytes = value;
        break;
      default:
        // MAX_HEADER_LIST_SIZE is advisory, and unknown settings must be ignored.
        break;
    }
  }
  return settings;
}
