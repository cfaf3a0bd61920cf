// The `etcd-raft` command with meters. It takes that command's flags.
import { serveMeters } from '../measure/metered-process.js';

serveMeters();
await import(new URL('../../../../packages/etcd-raft/dist/cli/main.js', import.meta.url).href);
