const products: ReadonlySet<string> = new Set(['mysql', 'mariadb', 'tidb']);
const levels: ReadonlySet<string> = new Set(['read uncommitted', 'read committed', 'repeatable read', 'serializable']);

export function isIsolationLevel(fact: string): boolean {
  return levels.has(fact);
}

/** Reads what stands behind `when`: `tidb and innodb_lock_wait_timeout=1`. Throws SyntaxError for what can never hold. */
export function parseFacts(text: string): string[] {
  const facts = text.split(/ and /i).map((part) => {
    const fact = part
      .trim()
      .toLowerCase()
      .replace(/\s*=\s*/, '=');
    if (!products.has(fact) && !levels.has(fact) && !/^[a-z]\w*=[^\s=]+$/.test(fact))
      throw new SyntaxError(
        `when ${part.trim()}: neither a server (${[...products].join(', ')}), nor a level (${[...levels].join(', ')}), nor a session variable with its value (name=value)`,
      );
    return fact;
  });
  for (const choice of [products, levels])
    if (new Set(facts.filter((fact) => choice.has(fact))).size > 1)
      throw new SyntaxError(`when ${text}: never all of it at once`);
  return facts;
}
