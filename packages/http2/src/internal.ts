// For the packages of this workspace. It may change in any release.
export { DerReader, elementBounds, tags } from './tls/der.js';
