import { systemError } from '../disk.js';
import type { Random } from '../random.js';
import { MemoryFile } from './memory-file.js';

/** A directory. The map is its identity, which a rename preserves. */
type Folder = Map<string, MemoryFile | Folder>;

/** A name in a directory and its target, or `undefined` if the name does not exist. */
type Entry = readonly [folder: Folder, name: string, entry: MemoryFile | Folder | undefined];

/** The undo record of one unsynced, atomic directory change: the entries as they were before it. */
type Change = readonly Entry[];

/** A directory tree that tracks which changes would survive a power failure. */
export class FolderTree {
  readonly #root: Folder = new Map();
  /** The unsynced changes in order, like a file system's journal. */
  #unsynced: Change[] = [];

  file(names: readonly string[], path: string): MemoryFile {
    const { folder, name } = this.#place(names, path);
    const found = folder.get(name);
    if (found instanceof Map) throw systemError('EISDIR', path);
    if (found !== undefined) return found;
    const file = new MemoryFile();
    this.#change([folder, name, file]);
    return file;
  }

  names(names: readonly string[], path: string): string[] {
    return [...this.#folder(names, path).keys()].sort();
  }

  /** All files with their paths, in order of creation within each folder. */
  files(): { readonly path: string; readonly file: MemoryFile }[] {
    return filesIn(this.#root, '');
  }

  makeFolder(names: readonly string[], path: string): void {
    let folder = this.#root;
    for (const name of names) {
      const parent = folder;
      const found = parent.get(name);
      const next: MemoryFile | Folder = found ?? new Map<string, MemoryFile | Folder>();
      if (!(next instanceof Map)) throw systemError('ENOTDIR', path);
      if (found === undefined) this.#change([parent, name, next]);
      folder = next;
    }
  }

  rename(from: readonly string[], to: readonly string[], fromPath: string, toPath: string): void {
    const source = this.#place(from, fromPath);
    const target = this.#place(to, toPath);
    const moved = source.folder.get(source.name);
    if (moved === undefined) throw systemError('ENOENT', fromPath);
    if (target.folder.get(target.name) instanceof Map) throw systemError('EISDIR', toPath);
    this.#change([source.folder, source.name, undefined], [target.folder, target.name, moved]);
  }

  remove(names: readonly string[], path: string): void {
    const name = names.at(-1);
    if (name === undefined) throw systemError('EINVAL', path);
    let folder: Folder;
    try {
      folder = this.#folder(names.slice(0, -1), path);
    } catch {
      // The parent directory does not exist, so there is nothing to remove.
      return;
    }
    if (folder.has(name)) this.#change([folder, name, undefined]);
  }

  /** Makes the directory's changes durable, together with all earlier changes in the journal. */
  sync(names: readonly string[], path: string): void {
    const folder = this.#folder(names, path);
    const last = this.#unsynced.findLastIndex((change) => change.some(([changed]) => changed === folder));
    this.#unsynced = this.#unsynced.slice(last + 1);
  }

  /**
   * Returns the tree that survives a power failure. Without `random`, everything survives. This tree must not be used
   * afterwards.
   */
  survivor(random: Random | undefined): FolderTree {
    if (random !== undefined) {
      const survivors = random.below(this.#unsynced.length + 1);
      for (const before of this.#unsynced.slice(survivors).reverse()) putAll(before);
    }
    const next = new FolderTree();
    copyInto(this.#root, next.#root, random);
    return next;
  }

  #change(...entries: readonly Entry[]): void {
    this.#unsynced.push(entries.map(([folder, name]) => [folder, name, folder.get(name)]));
    putAll(entries);
  }

  #place(names: readonly string[], path: string): { readonly folder: Folder; readonly name: string } {
    const name = names.at(-1);
    if (name === undefined) throw systemError('EISDIR', path);
    return { folder: this.#folder(names.slice(0, -1), path), name };
  }

  #folder(names: readonly string[], path: string): Folder {
    let folder = this.#root;
    for (const name of names) {
      const next = folder.get(name);
      if (next === undefined) throw systemError('ENOENT', path);
      if (!(next instanceof Map)) throw systemError('ENOTDIR', path);
      folder = next;
    }
    return folder;
  }
}

function filesIn(folder: Folder, above: string): { readonly path: string; readonly file: MemoryFile }[] {
  return [...folder].flatMap(([name, entry]) =>
    entry instanceof Map ? filesIn(entry, `${above}${name}/`) : [{ path: `${above}${name}`, file: entry }],
  );
}

function putAll(entries: readonly Entry[]): void {
  for (const [folder, name, entry] of entries) {
    if (entry === undefined) folder.delete(name);
    else folder.set(name, entry);
  }
}

function copyInto(from: Folder, to: Folder, random: Random | undefined): void {
  for (const [name, entry] of from) {
    if (entry instanceof Map) {
      const folder: Folder = new Map();
      to.set(name, folder);
      copyInto(entry, folder, random);
    } else to.set(name, entry.survivor(random));
  }
}
