/** Shortens a series of help texts, so that a flag which several commands share is described once. */
export class SharedFlags {
  /** The first command that has a flag, by the words of the flag's entry. */
  readonly #owners = new Map<string, string>();

  /** In each group of `help`, replaces the entries that an earlier command has word for word with a list of their names. */
  shorten(command: string, help: string): string {
    return help.replaceAll(/(?<=^\S.*:\n)(?: {2}-.*\n(?: {3,}.*\n)*)+/gm, (group) => {
      const shared = new Map<string, string[]>();
      const own = group.split(/^(?= {2}-)/m).filter((entry) => {
        const words = entry.replaceAll(/\s+/g, ' ');
        const owner = this.#owners.get(words) ?? command;
        this.#owners.set(words, owner);
        const name = /--[\w-]+/.exec(entry)?.[0];
        if (owner === command || name === undefined || ['--help', '--version'].includes(name)) return true;
        shared.set(owner, [...(shared.get(owner) ?? []), name]);
        return false;
      });
      const lists = Array.from(shared, ([owner, names]) => `As for ${owner}: ${names.join(', ')}`);
      return [...own, ...lists.map((list) => list.replaceAll(/(.{1,78})(?: |$)/g, '  $1\n'))].join('');
    });
  }
}
