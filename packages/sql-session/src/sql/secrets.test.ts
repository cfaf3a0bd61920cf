import { expect, test } from 'vitest';
import { maskAddress, maskSecrets } from './secret-patterns.js';
import { Secrets } from './secrets.js';
import { SqlError } from './sql-error.js';

// `~` marks the secret.
test.each([
  "CREATE USER 'a'@'%' IDENTIFIED BY '~', b identified\n by \"~\" ACCOUNT LOCK",
  "ALTER USER a IDENTIFIED WITH 'caching_sha2_password' BY '~' REPLACE '~' RETAIN CURRENT PASSWORD",
  "CREATE USER a IDENTIFIED WITH mysql_native_password AS '~'",
  "GRANT ALL ON *.* TO a IDENTIFIED /* old */ BY PASSWORD '~'",
  "CREATE USER a IDENTIFIED VIA ed25519 USING PASSWORD('~') OR pam USING '~'",
  "SET PASSWORD FOR 'a'@'%' = '~'",
  "SET PASSWORD = PASSWORD(_utf8'~')",
  "CHANGE MASTER TO MASTER_USER='a', MASTER_PASSWORD = '~'",
  "START REPLICA USER='a' PASSWORD='~'",
  "CREATE SERVER s FOREIGN DATA WRAPPER mysql OPTIONS (USER 'a', PASSWORD '~')",
  "CREATE USER a IDENTIFIED BY '~",
])('masks the password in %j', (text) => {
  const wanted = text.replaceAll('~', '***');
  for (const secret of ['pw', String.raw`it''s a \" and \' too`])
    expect(maskSecrets(text.replaceAll('~', secret))).toBe(wanted);
  expect(maskSecrets(wanted)).toBe(wanted);
});

test.each([
  "IMPORT INTO t FROM 's3://bucket/a.csv?access-key=~&secret-access-key=~&region=x'",
  's3://bucket/a?role-arn=x&external-id=~&session-token=~',
  'there is no suite mysql://root:~@db:4000/shop',
  'root:~@tcp(db:4000)/shop',
  "'CREATE USER a IDENTIFIED BY PASSWORD ''~'' ACCOUNT LOCK'",
  String.raw`{"sql":"CREATE USER a IDENTIFIED BY \"~\""}`,
  "unknown option '--pasword=~'",
])('masks the credentials in %j', (text) => {
  expect(maskSecrets(text.replaceAll('~', 'p@/s#s'))).toBe(text.replaceAll('~', '***'));
});

test.each([
  "ALTER USER a PASSWORD EXPIRE INTERVAL 90 DAY COMMENT 'x'",
  "CREATE USER a IDENTIFIED WITH 'auth_socket'",
  "CREATE USER a IDENTIFIED BY '', b IDENTIFIED BY ''",
  "UPDATE t SET note = 'password' WHERE id = 1",
  'mysql://root@db:4000/shop and etcd://a:2379,b:2379',
  'check --user, and --password, --password-file or TIDB_PASSWORD',
])('leaves %j alone', (text) => {
  expect(maskSecrets(text)).toBe(text);
});

test.each([
  ['mysql://root:a b@c/d#e@db:4000/x', 'mysql://root:***@db:4000/x'],
  ['mysql:/root:pw@db', 'mysql:/root:***@db'],
  ['root:pw@db', 'root:***@db'],
  ['mysql://root:pw', 'mysql://root:***'],
  ['mysql://db?password=pw', 'mysql://db?password=***'],
  ['tikv://a:1,b:2', 'tikv://a:1,b:2'],
  ['tikv://a,b:2', 'tikv://a,b:2'],
  ['mysql://root@[::1]:4000/x', 'mysql://root@[::1]:4000/x'],
  ['mysql://[::1]:4000', 'mysql://[::1]:4000'],
  ['replay:a:b@c.jsonl', 'replay:a:b@c.jsonl'],
])('the address %s is shown as %s', (address, shown) => {
  expect(maskAddress(address)).toBe(shown);
});

test('a known value is masked in its escaped spellings, and a plain word only as a whole', () => {
  const value = String.raw`a'b"c\d e`;
  const spellings = [value, JSON.stringify(value), encodeURIComponent(value), String.raw`a\'b"c\\d e`];
  expect(new Secrets([value]).mask(spellings.join(' '))).toBe('*** "***" *** ***');
  expect(new Secrets(['test', '1']).mask('the latest test 1')).toBe('the latest *** 1');
});

test('the message of a SqlError has no password, even where the server repeats it', () => {
  const statement = "CREATE USER a IDENTIFIED BY 'Sesame-1' LOCK";
  const error = new SqlError({ errno: 1064, sqlState: '42000', serverMessage: "near ''Sesame-1' LOCK'", statement });
  expect(error.message).toBe("1064 42000: near ''***' LOCK' (CREATE USER a IDENTIFIED BY '***' LOCK)");
});
