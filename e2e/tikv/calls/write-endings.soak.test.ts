import { testEndings } from './write-endings.js';
import { writes } from './writes.js';

testEndings(writes);
