// A mock of TiDB's import jobs.
export { startImportServer } from './start-import-server.js';
export type { ImportServer, ImportServerOptions } from './start-import-server.js';
