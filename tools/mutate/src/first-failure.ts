import { configureGlobal, readConfigureGlobal } from 'fast-check';

// Only whether a property fails matters here, so skip shrinking.
configureGlobal({ ...readConfigureGlobal(), endOnFailure: true });
