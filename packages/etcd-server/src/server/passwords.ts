/** A password hasher. */
export interface Passwords {
  /** Returns the hash to store for a password. @throws Error if the password is too long */
  hash(password: string): Promise<string>;
  /** Returns whether a password matches a stored hash. */
  matches(password: string, hash: string): Promise<boolean>;
}

/** bcrypt would ignore further bytes. */
const maxPasswordBytes = 72;

/** Hashes with bcrypt on libuv's thread pool. `cost` is the base-2 logarithm of the rounds, as in `--bcrypt-cost`. */
export function bcryptPasswords(cost: number): Passwords {
  return {
    async hash(password) {
      if (Buffer.byteLength(password) > maxPasswordBytes) {
        throw new Error(`bcrypt: password length exceeds ${maxPasswordBytes} bytes`);
      }
      return (await loadBcrypt()).hash(password, cost);
    },
    matches: async (password, hash) => (await loadBcrypt()).compare(password, hash),
  };
}

/** Loads the native library on first use: most clusters have no passwords. */
async function loadBcrypt() {
  return (await import('bcrypt')).default;
}
