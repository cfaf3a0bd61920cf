import { cpSync, existsSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Sources } from './mutants.js';

const memberManifest = /^((packages|tools)\/[^/]+|e2e|examples)\/package\.json$/;

/** A temporary copy of the work tree. Mutants cannot change the original, and edits there do not disturb a run. */
export class Sandbox {
  readonly #folder = realpathSync(mkdtempSync(join(tmpdir(), 'mutate-')));
  readonly root = join(this.#folder, 'tree');
  readonly planPath = join(this.#folder, 'plan.json');
  readonly eventsPath = join(this.#folder, 'events');

  /** Copies the files, which are relative to `origin`, and links the installed dependencies. */
  fill(origin: string, files: readonly string[]): void {
    // A member's `node_modules` holds only relative links, so its copy points to the sandbox's packages.
    const links = files.filter((file) => memberManifest.test(file)).map((file) => `${dirname(file)}/node_modules`);
    for (const path of [...files, ...links.filter((folder) => existsSync(join(origin, folder)))]) {
      cpSync(join(origin, path), join(this.root, path), { recursive: true, verbatimSymlinks: true });
    }
    symlinkSync(join(origin, 'node_modules'), join(this.root, 'node_modules'), 'junction');
  }

  write(sources: Sources): void {
    for (const [file, text] of sources) writeFileSync(join(this.root, file), text);
  }

  newTemporaryFolder(): string {
    return mkdtempSync(join(this.#folder, 't'));
  }

  remove(): void {
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
