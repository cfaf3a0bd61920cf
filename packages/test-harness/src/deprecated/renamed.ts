import type { MoveResult } from '@tikv-client/sql-schedule';
import type { RecordedResponse, SqlTransactionOutcome } from '@tikv-client/sql-session';
import type { ResultChange } from '@tikv-client/sql-test';
import type { OperationOutcome } from '@tikv-client/sql-test/suites';
import {
  checkRawHistory,
  checkTransactions,
  checkWatches,
  InvariantViolation,
  randomRawCall,
  randomRegisterCall,
} from '@tikv-client/workloads';
import type { CheckResult, CheckTransactionsOptions, KeyVersions, RevisionedResponse } from '@tikv-client/workloads';

/** @deprecated Use `MoveResult`. */
export type Made = MoveResult;
/** @deprecated Use `RecordedResponse`. */
export type RecordedAnswer = RecordedResponse;
/** @deprecated Use `SqlTransactionOutcome`. */
export type SqlTransactionEnd<T> = SqlTransactionOutcome<T>;
/** @deprecated Use `ResultChange`. */
export type AnswerChange = ResultChange;
/** @deprecated Use `OperationOutcome`. */
export type OperationEnd = OperationOutcome;
/** @deprecated Use `InvariantViolation`. */
export const BrokenPromise = InvariantViolation;
/** @deprecated Use `InvariantViolation`. */
export type BrokenPromise = InvariantViolation;
/** @deprecated Use `randomRawCall`. */
export const drawRawCall = randomRawCall;
/** @deprecated Use `randomRegisterCall`. */
export const drawRegisterCall = randomRegisterCall;
/** @deprecated Use `checkRawHistory`. */
export const judgeRawHistory = checkRawHistory;
/** @deprecated Use `checkTransactions`. */
export const judgeTransactions = checkTransactions;
/** @deprecated Use `checkWatches`. */
export const judgeWatches = checkWatches;
/** @deprecated Use `CheckResult`. */
export type Judgement = CheckResult;
/** @deprecated Use `CheckTransactionsOptions`. */
export type JudgeOptions = CheckTransactionsOptions;
/** @deprecated Use `KeyVersions`. */
export type KeyTruth = KeyVersions;
/** @deprecated Use `RevisionedResponse`. */
export type RevisionedAnswer = RevisionedResponse;
