import { configureGlobal } from 'fast-check';

// Only whether a property fails matters here, so skip shrinking.
configureGlobal({ endOnFailure: true });
