/** The replacement for a secret. */
export const masked = '***';

/** A quoted string. The closing quote is optional, because the statement may have been truncated. */
const quoted = String.raw`'(?:[^'\\]|\\[^]|''){0,4096}'?|"(?:[^"\\]|\\[^]|""){0,4096}"?`;
/** A quoted string inside another string, as in the result of SHOW CREATE USER or in JSON. */
const nested = String.raw`''[^'\s,;)][^']{0,4096}(?:'')?|\\(?:'[^'\\]{0,4096}(?:\\')?|"[^"\\]{0,4096}(?:\\")?)`;
const literal = String.raw`(?:_\w+\s*|[xn])?(?:${nested}|${quoted})|0x[\da-f]+|\?`;
const gap = String.raw`(?:\s|/\*[^*]{0,200}\*/)`;
const name = String.raw`(?:\w+|'\w+'|"\w+"|\x60\w+\x60)`;
const account = String.raw`(?:'[^']{0,255}'|"[^"]{0,255}"|[^\s='"]){1,300}`;

/** In each pattern, group 1 is the context and group 2 the secret. */
const patterns: readonly RegExp[] = [
  // CREATE USER, ALTER USER, GRANT and the output of SHOW CREATE USER.
  String.raw`(\bIDENTIFIED${gap}+(?:(?:WITH|VIA)${gap}+${name}${gap}+)?(?:BY|AS|USING)${gap}*(?:PASSWORD${gap}*\(?\s*)?)(${literal})`,
  // MariaDB's alternative authentication plugins (OR … USING), and the current password in ALTER USER and SET PASSWORD.
  String.raw`(\bOR\s+${name}\s+(?:AS|USING)\s*)(${literal})`,
  String.raw`(\bREPLACE\s+)(${literal})`,
  String.raw`(\bSET${gap}+PASSWORD(?:\s+FOR\s+${account})?\s*:?=\s*)(${literal})`,
  String.raw`(\b(?:OLD_)?PASSWORD\s*\(\s*)(${literal})`,
  // CHANGE REPLICATION SOURCE, START REPLICA, CREATE SERVER, and TiDB's LDAP and backup options.
  String.raw`((?:\b(?:MASTER|SOURCE)_PASSWORD|_BIND_ROOT_PWD|\bENCRYPTION_KEY)\s*:?=?\s*)(${literal})`,
  String.raw`(\b(?:START\s+(?:SLAVE|REPLICA|GROUP_REPLICATION)|OPTIONS)\b[^;]{0,500}?\bPASSWORD\s*=?\s*)(${literal})`,
  // The password in a URL, which may contain an unescaped @ or /, and in a DSN of Go's MySQL driver.
  String.raw`(://[^\s:@/]{0,255}:)(?!\d{1,5}(?:[/,]\S{0,500}?)?["'],)(\S{1,500})(?=@)`,
  String.raw`(\b\w{1,64}:)(?!//)(\S{1,500})(?=@(?:tcp|unix)\()`,
  // Credentials in the query of a URL, as in IMPORT INTO and BACKUP.
  String.raw`([?&](?:password|passwd|pwd|(?:secret[-_])?access[-_]key|session[-_]token|account[-_]key|sas[-_]token|external[-_]id|encryption[-_]key)=)([^\s&'"]+)`,
  // A command line, as in --start, and a misspelt flag.
  String.raw`((?<![\w-])--(?:pas{1,2}w(?:or)?d|pass|pwd)=)([^\s'"]+)`,
].map((source) => new RegExp(source, 'gi'));

/** A quick pre-filter. Most text contains none of these, and can skip the patterns. */
const hint = /identified|pas{1,2}w|--pass|pwd|_key|:\/\/|@(?:tcp|unix)\(/i;

/**
 * Masks the secrets that can be recognized by their context: passwords in account and replication statements, and
 * credentials in URLs. It is idempotent.
 *
 * @param replace returns the replacement for a secret, which it receives without quotes
 */
export function maskSecrets(text: string, replace: (secret: string) => string = () => masked): string {
  if (!hint.test(text)) return text;
  return patterns.reduce(
    (result, pattern) =>
      result.replaceAll(pattern, (match, context: string, secret: string) => {
        const [open, content, close] = splitQuotes(secret);
        return content === '' || secret === '?' ? match : `${context}${open}${replace(content)}${close}`;
      }),
    text,
  );
}

/** The opening quote with any prefix, the content, and the closing quote. Either quote may be missing. */
function splitQuotes(secret: string): readonly [open: string, content: string, close: string] {
  const [open = '', quote = ''] = /^(?:_\w+\s*|[xn])?(''(?=[^'])|\\?['"])/i.exec(secret) ?? [];
  const rest = secret.slice(open.length);
  return rest.endsWith(quote) ? [open, rest.slice(0, rest.length - quote.length), quote] : [open, rest, ''];
}

/** The indexes of the `?` placeholders whose values are secret, as in `IDENTIFIED BY ?`. */
export function secretPlaceholders(statement: string): ReadonlySet<number> {
  if (!hint.test(statement)) return new Set();
  const matches = patterns.flatMap((pattern) => [...statement.matchAll(pattern)]).filter((match) => match[2] === '?');
  return new Set(matches.map((match) => statement.slice(0, match.index + match[0].length).split('?').length - 2));
}

/**
 * Masks the password in a setting that is known to be an address, even if it is not a valid URL.
 *
 * @param instead the replacement for the password and the colon before it
 */
export function maskAddress(address: string, instead = `:${masked}`): string {
  if (address.startsWith('replay:')) return address;
  return address
    .replace(/^(\s*(?:[\w+:-]+:\/+)?[^:/]*):(?!\/\/)[^]*@/, (_, before: string) => `${before}${instead}@`)
    .replace(/^(\s*\w+:\/\/[^:/@[,]*):(?!\d*(?:[/?,]|\s*$))[^@]*$/, (_, before: string) => `${before}${instead}`)
    .replaceAll(/([?&](?:password|passwd|pwd)=)[^&]*/gi, `$1${masked}`);
}
