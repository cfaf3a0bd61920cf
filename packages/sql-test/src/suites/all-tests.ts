import type { Test } from '../suite/test.js';
import { alterDatabase } from './ddl/alter-database.js';
import { alterIndex } from './ddl/alter-index.js';
import { alterTable } from './ddl/alter-table.js';
import { alterUser } from './ddl/alter-user.js';
import { alterView } from './ddl/alter-view.js';
import { basicOperations } from './ddl/basic-operations.js';
import { concurrentOperations } from './ddl/concurrent-operations.js';
import { ddlUnderLoad } from './ddl/ddl-under-load.js';
import { heldStates } from './ddl/held-states.js';
import { specializedObjects } from './ddl/specialized-objects.js';
import { importInto } from './import/import-into.js';
import { largeImports } from './import/large-imports.js';
import { loadData } from './import/load-data.js';
import { monitoredImports } from './import/monitored-imports.js';
import { anomalyMatrix } from './isolation/anomaly-matrix.js';
import { reportedAnomalies } from './isolation/reported-anomalies.js';
import { namingKnownBugs } from './known-bugs.js';
import { scaleBasic } from './scale/scale-basic.js';
import { basicTransactions } from './txn/basic-transactions.js';
import { deadlockDetection } from './txn/deadlock-detection.js';
import { isolationLevels } from './txn/isolation-levels.js';
import { jobQueue } from './txn/job-queue.js';
import { savepoints } from './txn/savepoints.js';
import { transactionConcurrency } from './txn/transaction-concurrency.js';
import { transactionEdgeCases } from './txn/transaction-edge-cases.js';
import { transactionErrors } from './txn/transaction-errors.js';
import { transactionPerformance } from './txn/transaction-performance.js';
import { versionChains } from './txn/version-chains.js';

/** The built-in tests, in the suites `ddl`, `scale`, `txn`, `import`, `isolation` and `anomalies`. */
export const suiteTests: readonly Test[] = [
  ...basicOperations,
  ...concurrentOperations,
  ...specializedObjects,
  ...alterDatabase,
  ...alterIndex,
  ...alterTable,
  ...alterUser,
  ...alterView,
  ...ddlUnderLoad,
  ...heldStates,
  ...scaleBasic,
  ...basicTransactions,
  ...savepoints,
  ...transactionErrors,
  ...transactionPerformance,
  ...deadlockDetection,
  ...versionChains,
  ...transactionConcurrency,
  ...transactionEdgeCases,
  ...isolationLevels,
  ...jobQueue,
  ...loadData,
  ...importInto,
  ...largeImports,
  ...monitoredImports,
  ...anomalyMatrix,
  ...reportedAnomalies,
].map(namingKnownBugs);
