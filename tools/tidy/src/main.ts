// Checks the repository against all rules. With `--folders PACKAGE…`, prints a folders.json that matches each package's
// current imports instead.
import { resolve } from 'node:path';
import { readRepository } from './repository.js';
import { suggestFloors } from './suggest-floors.js';
import { formatProblem, tidy } from './tidy.js';

const root = resolve(import.meta.dirname, '../../..');
const repository = readRepository(root);
const [flag, ...folders] = process.argv.slice(2);
if (flag === '--folders') {
  for (const folder of folders) {
    const member = repository.members.find((one) => one.folder === folder.replace(/\/$/, ''));
    console.log(`${folder}: ${member === undefined ? 'no such package' : suggestFloors(repository, member)}`);
  }
} else {
  const problems = tidy(repository);
  for (const problem of problems) console.log(formatProblem(problem));
  const packages = repository.members.filter((member) => member.packageName !== undefined).length;
  console.log(`tidy: ${repository.files.size} files, ${packages} packages, ${problems.length} problems`);
  process.exitCode = problems.length === 0 ? 0 : 1;
}
