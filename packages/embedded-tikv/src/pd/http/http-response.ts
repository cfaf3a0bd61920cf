import { writeJson } from '@tikv-client/transport';
import type { HttpResponse, JsonValue } from '@tikv-client/transport';

const v1Headers = {
  'Content-Type': 'application/json; charset=UTF-8',
  'Access-Control-Allow-Origin': '*',
  'Access-Control-Allow-Methods': 'POST, GET, OPTIONS, PUT, DELETE',
  'Access-Control-Allow-Headers': 'accept, content-type, authorization',
} as const;

/** A response of `/pd/api/v1`: indented by two spaces, with a trailing newline. */
export function v1(status: number, value: JsonValue, headers: Readonly<Record<string, string>> = {}): HttpResponse {
  return { status, headers: { ...v1Headers, ...headers }, body: `${writeJson(value, 2)}\n` };
}

/** A response of `/pd/api/v2`: indented by four spaces. */
export function v2(status: number, value: JsonValue): HttpResponse {
  const compact = typeof value === 'string';
  return {
    status,
    headers: { ...v1Headers, 'Content-Type': 'application/json; charset=utf-8' },
    body: writeJson(value, compact ? 0 : 4),
  };
}

/** A response with regions, which PD sends as compact JSON with a binary content type. */
export function regionData(value: JsonValue): HttpResponse {
  return {
    status: 200,
    headers: { ...v1Headers, 'Content-Type': 'application/octet-stream' },
    body: writeJson(value, 0),
  };
}

export function plain(status: number, text: string): HttpResponse {
  return { status, headers: { 'Content-Type': 'text/plain; charset=utf-8' }, body: text };
}

export function empty(status: number): HttpResponse {
  return { status, body: '' };
}
