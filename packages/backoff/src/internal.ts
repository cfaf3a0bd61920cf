// For the other packages of this project only. It may change in any release.
export { Shutdown } from './shutdown.js';
export type { CloseOptions } from './shutdown.js';
