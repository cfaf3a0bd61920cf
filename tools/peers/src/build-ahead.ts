// Fills the cache with the slowest build that the peers of `.ci/run` need, so that it can run beside other work.
import { buildEtcd } from './runner/toolchains.js';

buildEtcd();
