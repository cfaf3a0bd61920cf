import { writeReadmePrograms } from './programs.js';

// The type checker needs the programs as files.
console.log(`READMEs: ${writeReadmePrograms().length} programs written`);
