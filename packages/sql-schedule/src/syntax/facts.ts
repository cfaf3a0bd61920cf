const products: ReadonlySet<string> = new Set(['mysql', 'mariadb', 'tidb']);
const levels: ReadonlySet<string> = new Set(['read uncommitted', 'read committed', 'repeatable read', 'serializable']);

export function isIsolationLevel(fact: string): boolean {
  return levels.has(fact);
}

/**
 * Parses the condition after `when`, such as `tidb and innodb_lock_wait_timeout=1`. Throws SyntaxError if it can never
 * hold.
 */
export function parseFacts(text: string): string[] {
  const facts = text.split(/ and /i).map((part) => {
    const fact = part
      .trim()
      .toLowerCase()
      .replace(/\s*=\s*/, '=');
    if (!products.has(fact) && !levels.has(fact) && !/^[a-z]\w*=[^\s=]+$/.test(fact))
      throw new SyntaxError(
        `when ${part.trim()}: expected a server (${[...products].join(', ')}), an isolation level (${[...levels].join(', ')}) or a session variable (name=value)`,
      );
    return fact;
  });
  for (const choice of [products, levels])
    if (new Set(facts.filter((fact) => choice.has(fact))).size > 1)
      throw new SyntaxError(`when ${text}: these conditions can never all hold`);
  return facts;
}
