import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { parseConnectionUrl } from '@tikv-client/connection';
import { ConfigError } from '@tikv-client/errors';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { needProgram } from '../../../tools/vitest/need-program.js';
import { resolveTikvClientOptions } from './options.js';

function errorOf(options: unknown): ConfigError {
  try {
    resolveTikvClientOptions(options as never);
  } catch (error) {
    if (error instanceof ConfigError) return error;
    throw error;
  }
  throw new Error('the options were accepted');
}

describe('a connection URL', () => {
  test.each([
    ['tikv://a', { pd: ['a:2379'] }],
    ['TIKV://a:1,b,[::1]:3,[::2]/\n', { pd: ['a:1', 'b:2379', '[::1]:3', '[::2]:2379'] }],
    ['tikv://a?keyspace=my%20shop', { pd: ['a:2379'], keyspace: 'my shop', apiVersion: 'v2' }],
    ['tikv://a/?keyspaceName=shop&', { pd: ['a:2379'], keyspace: 'shop', apiVersion: 'v2' }],
    ['tikv://a?apiVersion=v1ttl&timeoutMs=5', { pd: ['a:2379'], apiVersion: 'v1ttl', timeoutMs: 5 }],
    ['tikv://a?tls=true&atomic=true&zone=a+b', { pd: ['a:2379'], tls: {}, raw: { atomic: true }, zone: 'a+b' }],
    ['tikv://a?opensslOnly=true', { pd: ['a:2379'], tls: { opensslOnly: true } }],
    ['tikv://a?serverName=pd', { pd: ['a:2379'], tls: { serverName: 'pd' } }],
    ['tikv://a?tls=false', { pd: ['a:2379'] }],
  ])('%j', (url, expected) => {
    expect(parseConnectionUrl(url)).toStrictEqual(expected);
    expect(resolveTikvClientOptions(url)).toMatchObject(expected);
  });

  test.each([
    ['tikv://', 'host 1 must be'],
    ['tikv://a,SECRET:0', 'host 2 must be'],
    ['tikv://me:SECRET', 'host 1 must be'],
    ['tikv://::1', 'host 1 must be'],
    ['tikv://me:SECRET@a', 'user name or password'],
    ['tikv://me:SEC/RET,@a', 'user name or password'],
    ['tikv://me:1?SECRET@a', 'parameter number 1 is unknown'],
    ['tikv://a/SECRET', 'must not have a path'],
    ['tikv://a#SECRET', 'fragment'],
    ['tikv://a?password=SECRET', 'parameter "password" is unknown; the parameters are keyspace, '],
    ['tikv://a?keyspace=SECRET&keyspaceName=b', 'url.keyspace: is given twice'],
    ['tikv://a?keyspace=', 'needs a value'],
    ['tikv://a?keyspace=SECRET%', 'percent escape'],
    ['tikv://a?keyspace=a&apiVersion=v1', "needs apiVersion 'v2'"],
    ['tikv://a?apiVersion=SECRET', 'v1, v1ttl or v2'],
    ['tikv://a?timeoutMs=5s', 'in milliseconds'],
    ['tikv://a?tls=SECRET', 'true or false'],
    ['tikv://a?tls=false&ca=SECRET', 'cannot be false'],
    ['tikv://a?key=SECRET', 'cert and key together'],
    ['tikv://a?ca=-----BEGIN%20SECRET', 'url.ca: must be the path of a readable PEM file (ENOENT)'],
    ['redis://me:SECRET@a', 'tikv:// URL'],
  ])('rejects %j without quoting it', (url, problem) => {
    const error = errorOf(url);
    expect(error.message).toContain(problem);
    expect(inspect(error)).not.toMatch(/SEC.?RET/);
  });

  test('can be a URL object', () => {
    expect(resolveTikvClientOptions(new URL('tikv://a?keyspace=shop'))).toMatchObject({
      pd: ['a:2379'],
      keyspace: 'shop',
    });
    expect(() => resolveTikvClientOptions(new URL('http://a:2379'))).toThrow('starts with tikv://');
  });

  test('can be the `pd` option, merged with the others unless they conflict', () => {
    const url = 'tikv://a?timeoutMs=5&atomic=true';
    for (const pd of [url, [url], new URL(url)]) {
      const resolved = resolveTikvClientOptions({ pd: pd as string, zone: 'z', timeoutMs: 5, raw: { ttl: false } });
      expect(resolved).toMatchObject({ pd: ['a:2379'], zone: 'z', timeoutMs: 5, raw: { atomic: true, ttl: false } });
    }
    expect(errorOf({ pd: url, timeoutMs: 6 }).field).toBe('timeoutMs');
    expect(errorOf({ pd: url, raw: { atomic: false } }).field).toBe('raw.atomic');
    expect(errorOf({ pd: 'tikv://a?tls=true', tls: {} }).field).toBe('tls');
    expect(errorOf({ pd: 'tikv://a,b?key=SECRET'.split(',') }).message).toContain('one tikv:// URL');
  });

  test.each(['tikv:2379', 'a:1,http://tikv:2', 'unix:///run/pd.sock'])('leaves the address %s alone', (pd) => {
    expect(resolveTikvClientOptions({ pd }).pd).toBe(pd);
  });

  test('resolves a relative path once, against the current working directory', () => {
    const directory = mkdtempSync(join(tmpdir(), 'url-'));
    const cwd = vi.spyOn(process, 'cwd').mockReturnValue(directory);
    onTestFinished(() => {
      cwd.mockRestore();
      rmSync(directory, { recursive: true });
    });
    writeFileSync(join(directory, 'ca.pem'), '-----BEGIN here');
    const { tls } = parseConnectionUrl('tikv://a?ca=ca.pem');
    cwd.mockRestore();
    expect(tls?.ca).toBe('-----BEGIN here');
  });

  test('reads a pipe only once', () => {
    needProgram('mkfifo');
    const directory = mkdtempSync(join(tmpdir(), 'url-'));
    const path = join(directory, 'pipe');
    execFileSync('mkfifo', [path]);
    const writer = spawn('sh', ['-c', 'printf %s "-----BEGIN once" > "$0"', path]);
    onTestFinished(() => {
      writer.kill();
      rmSync(directory, { recursive: true });
    });
    const { tls } = parseConnectionUrl(`tikv://a?ca=${encodeURIComponent(path)}`);
    rmSync(path);
    expect(tls?.ca).toBe('-----BEGIN once');
  });

  test('reads certificate files again on each use, and rejects other files', () => {
    const directory = mkdtempSync(join(tmpdir(), 'url-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const path = join(directory, 'ca.pem');
    writeFileSync(path, '-----BEGIN old');
    const url = `tikv://a?ca=${encodeURIComponent(path)}`;
    const { tls } = resolveTikvClientOptions({ pd: url });
    writeFileSync(path, '-----BEGIN new');
    expect(tls?.ca).toBe('-----BEGIN new');
    writeFileSync(path, 'text');
    expect(errorOf(url).message).toContain('not in PEM format');
  });
});
