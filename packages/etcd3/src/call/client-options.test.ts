import { ConfigError } from '@tikv-client/etcd-client';
import { expect, test } from 'vitest';
import { toClientOptions } from './client-options.js';
import type { IOptions } from './options.js';
import { UnsupportedOptions } from './unsupported-options.js';
import { Warnings } from './warnings.js';

const [ca, key, cert] = ['ca', 'key', 'cert'].map((name) => Buffer.from(name)) as [Buffer, Buffer, Buffer];
const convert = (options: object, unsupported = new UnsupportedOptions(new Warnings(() => {})), env = {}) =>
  toClientOptions({ hosts: 'a:1', ...options } as IOptions, unsupported, env);

test("grpc-js's variable for ciphers is honoured, and the one for roots is rejected where it would apply", () => {
  const hosts = 'https://a:1';
  expect(convert({ hosts }, undefined, { GRPC_SSL_CIPHER_SUITES: 'HIGH' }).tls?.ciphers).toBe('HIGH');
  const env = { GRPC_DEFAULT_SSL_ROOTS_FILE_PATH: 'roots.pem' };
  expect(() => convert({ hosts }, undefined, env)).toThrow('GRPC_DEFAULT_SSL_ROOTS_FILE_PATH');
  expect(convert({ credentials: { rootCertificate: ca } }, undefined, env).tls?.ca).toBe(ca);
  expect(convert({}, undefined, env).tls).toBeUndefined();
});

test.each([
  ['http://a:1', ['a:1'], false],
  [['https://a:1', 'https://b'], ['a:1', 'b:443'], true],
  ['dns:///a:1', ['a:1'], false],
  ['ipv6:[::1]:1,[::1]', ['[::1]:1', '[::1]:443'], false],
  ['unix:/run/etcd', ['unix:/run/etcd'], false],
  ['dns:2379', ['dns:2379'], false],
])('the hosts %j are the endpoints %j', (hosts, endpoints, isSecure) => {
  expect(convert({ hosts }).endpoints).toEqual(endpoints);
  expect(convert({ hosts }).tls !== undefined).toBe(isSecure);
});

test('credentials, the user and the supported channel options are passed on', () => {
  const grpcOptions = {
    'grpc.ssl_target_name_override': 'name',
    'grpc.default_authority': 'authority',
    'grpc.keepalive_time_ms': 1_000,
    'grpc.keepalive_timeout_ms': 500,
    'grpc.max_receive_message_length': -1,
    'grpc.enable_http_proxy': 0,
  };
  const credentials = { rootCertificate: ca, privateKey: key, certChain: cert };
  const auth = { username: 'u', password: 'p' };
  expect(convert({ hosts: 'http://a:1', credentials, auth, grpcOptions, dialTimeout: 700 })).toEqual({
    endpoints: ['a:1'],
    tls: { ca, key, cert, serverName: 'name' },
    user: 'u',
    password: 'p',
    channel: {
      allowExitOnIdle: true,
      authority: 'authority',
      keepaliveTimeMs: 6_000,
      keepaliveTimeoutMs: 500,
      maxReceiveBytes: 2 ** 31 - 1,
      connectTimeoutMs: 700,
    },
  });
});

test.each([
  { hosts: ['https://a:1', 'http://b:1'] },
  { hosts: [] },
  { tls: {} },
  { username: 'u' },
  { credentials: { rootCertificate: ca, verifyOptions: {} } },
  { credentials: 'secret' },
  { auth: { name: 'u', password: 'p' } },
  { auth: { password: 'p' } },
  { auth: 'u:p' },
  { grpcOptions: { 'grpc.ssl_target_name_override': 'name' } },
  { grpcOptions: { 'grpc.http_connect_creds': 'u:p' } },
  { hosts: undefined, host: 'b' },
  { hosts: 'https://a:1', ca },
  { auth: { username: 'u', password: 'p' }, tls: true },
  { grpcOptions: { 'grpc.http_connect_target': 'a:1' } },
  { grpcOptions: { channelFactoryOverride: {} } },
])('the options %j are rejected', (options) => {
  expect(() => convert(options)).toThrow(ConfigError);
});

test('a channel option that is null has its default', () => {
  const grpcOptions = { 'grpc.max_receive_message_length': null, 'grpc.ssl_target_name_override': null };
  expect(convert({ grpcOptions })).toEqual(convert({}));
});

test('a channel option that is undefined has its default', () => {
  expect(convert({ grpcOptions: { 'grpc.keepalive_time_ms': undefined } })).toEqual(convert({}));
});

/** Returns the warnings of two clients with the same options. */
function warningsOf(options: object, env = {}): string[] {
  const warnings: string[] = [];
  const unsupported = new UnsupportedOptions(new Warnings((message) => warnings.push(message)));
  convert(options, unsupported, env);
  convert(options, unsupported, env);
  return warnings;
}

test.each([
  ['tls', { tls: false, defaultCallOptions: {} }],
  ['username', { username: '' }],
  ['username', { username: 'u', auth: { username: 'u', password: 'p' } }],
  ['certFile', { certFile: 'ca.pem', credentials: { rootCertificate: ca } }],
  ['host', { host: 'a' }],
  ['key', { key: 'config' }],
  ['metadata', { metadata: { zone: 'a' } }],
  ['grpcOptions.grpc.max_metadata_size', { grpcOptions: { 'grpc.max_metadata_size': 16_384 } }],
  ['grpcOptions.grpc.primary_user_agent', { grpcOptions: { 'grpc.primary_user_agent': 'me' } }],
])('the harmless option %s in %j is reported once', (name, options) => {
  expect(warningsOf(options)).toEqual([expect.stringContaining(`the option ${name}. `)]);
});

test.each(['grpc_proxy', 'https_proxy', 'http_proxy'])('%s is reported once, where grpc-js would use it', (name) => {
  const env = { [name]: 'http://user:secret@proxy:3128', no_proxy: 'b,.internal' };
  for (const options of [{ hosts: ['a:1', 'b:1'] }, { grpcOptions: { 'grpc.enable_http_proxy': 1 } }]) {
    expect(warningsOf(options, env)).toEqual([expect.stringContaining(`variable ${name},`)]);
  }
  expect(warningsOf({}, env).join()).not.toContain('secret');
  expect(warningsOf({ hosts: ['b:1', 'http://etcd.internal:1', 'unix:/run/etcd'] }, env)).toEqual([]);
  expect(warningsOf({ grpcOptions: { 'grpc.enable_http_proxy': 0 } }, env)).toEqual([]);
});
