// For the other packages of this project only. It may change in any release.
export { messageOf } from './message-of.js';
