// Reads the text files that users write, whichever editor or shell saved them.
export { decodeText } from './decode-text.js';
export { checkNesting } from './nesting.js';
export { readBytes, readPasswordFile, readTextFile } from './read-text-file.js';
export type { TextFileOptions } from './read-text-file.js';
export { normalizeSpaces } from './spaces.js';
export type { Syntax } from './syntax.js';
export { TextFileError } from './text-file-error.js';
export type { Position, TextFileErrorKind } from './text-file-error.js';
export { transcodeToUtf8 } from './transcode.js';
