import { expect, test } from 'vitest';
import { parseS3Url, signedHeaders } from './s3-bucket.js';

const keys = 'access-key=id&secret-access-key=key';

test.each([
  [`s3://files?${keys}`, { base: 'https://s3.us-east-1.amazonaws.com/files/', region: 'us-east-1' }],
  [`s3://files/a/b/?${keys}&region=eu-west-1`, { base: 'https://s3.eu-west-1.amazonaws.com/files/a/b/' }],
  [`s3://files/a?${keys}&endpoint=http://127.0.0.1:9000/`, { base: 'http://127.0.0.1:9000/files/a/' }],
  [`s3://files?${keys}&endpoint=https://s3.test&force-path-style=false`, { base: 'https://files.s3.test/' }],
  [
    's3://files?access_key=id&secret_access_key=a+b%2Fc&session-token=t',
    { secretAccessKey: 'a+b/c', sessionToken: 't' },
  ],
])('parses %s', (url, bucket) => {
  expect(parseS3Url(url)).toMatchObject(bucket);
});

test.each([
  [`s3://?${keys}`, 'must be s3://BUCKET/PREFIX'],
  [`s3://files/a*?${keys}`, 'must be s3://BUCKET/PREFIX'],
  ['s3://files?access-key=id&secret-access-key=', 'needs the parameters access-key and secret-access-key'],
  [`s3://files?${keys}&region=x.test/`, 'the parameter region'],
  [`s3://files?${keys}&endpoint=127.0.0.1:9000`, 'the parameter endpoint'],
  [`s3://files?${keys}&endpoint=http://a:b`, 'the parameter endpoint'],
])('rejects %s', (url, problem) => {
  expect(() => parseS3Url(url)).toThrow(problem);
});

test("signs the example GET request of S3's documentation", () => {
  const bucket = parseS3Url(
    's3://examplebucket?access-key=AKIAIOSFODNN7EXAMPLE&secret-access-key=wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY',
  );
  const url = new URL('https://examplebucket.s3.amazonaws.com/test.txt');
  const headers = {
    range: 'bytes=0-9',
    'x-amz-content-sha256': 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855',
  };
  expect(signedHeaders(bucket, 'GET', url, Date.UTC(2013, 4, 24), headers).authorization).toBe(
    'AWS4-HMAC-SHA256 Credential=AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request,SignedHeaders=host;range;x-amz-content-sha256;x-amz-date,Signature=f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41',
  );
});
