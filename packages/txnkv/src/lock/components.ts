import type { StoreFeatures } from '@tikv-client/region-request';
import type { Logger } from '@tikv-client/runtime';
import type { RequestComponents } from '../request/components.js';
import type { RecentTimestamp } from '../timestamp/recent-timestamp.js';
import type { BackgroundWork } from './background-work.js';

/** The components that acquire and resolve locks. */
export interface LockComponents extends RequestComponents {
  readonly timestamps: RecentTimestamp;
  readonly features: StoreFeatures;
  readonly logger: Logger;
  readonly background: BackgroundWork;
}
