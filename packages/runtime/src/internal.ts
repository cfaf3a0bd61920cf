// For the other packages of this project only. It may change in any release.
export { formatDuration, parseBoolean, parseDuration } from './flag-values.js';
export { HoldRenewer } from './hold-renewer.js';
export { messageOf } from './message-of.js';
export { hasFakeTimers } from './system/fake-timers.js';
