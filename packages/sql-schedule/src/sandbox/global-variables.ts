import { keywords } from './tokenize.js';

/** Global variables that only change how transactions and statements behave, so that restoring the value undoes the change. */
const restorable = keywords(`
  autocommit character_set_server collation_server completion_type default_storage_engine div_precision_increment
  explicit_defaults_for_timestamp foreign_key_checks group_concat_max_len innodb_deadlock_detect innodb_lock_wait_timeout
  innodb_print_all_deadlocks innodb_snapshot_isolation innodb_status_output_locks innodb_strict_mode innodb_table_locks
  join_buffer_size lock_wait_timeout log_bin_trust_function_creators long_query_time max_allowed_packet max_connections
  max_execution_time max_statement_time optimizer_switch sort_buffer_size sql_mode time_zone transaction_isolation
  tx_isolation unique_checks
  tidb_constraint_check_in_place tidb_constraint_check_in_place_pessimistic tidb_ddl_enable_fast_reorg
  tidb_ddl_reorg_batch_size tidb_ddl_reorg_worker_cnt tidb_disable_txn_auto_retry tidb_enable_1pc
  tidb_enable_amend_pessimistic_txn tidb_enable_async_commit tidb_enable_check_constraint tidb_enable_clustered_index
  tidb_enable_foreign_key tidb_enable_metadata_lock tidb_enable_mutation_checker tidb_enable_noop_functions
  tidb_guarantee_linearizability tidb_partition_prune_mode tidb_pessimistic_txn_fair_locking tidb_rc_read_check_ts
  tidb_rc_write_check_ts tidb_retry_limit tidb_row_format_version tidb_skip_isolation_level_check
  tidb_txn_assertion_level tidb_txn_mode`);

/** At least one release of TiDB changes these for the whole instance even without the keyword GLOBAL. */
const instanceScoped = keywords(`
  ddl_slow_threshold max_connections tidb_check_mb4_value_in_utf8 tidb_enable_collect_execution_info tidb_enable_ddl
  tidb_enable_slow_log tidb_enable_stats_owner tidb_enable_stmt_summary tidb_expensive_query_time_threshold
  tidb_expensive_txn_time_threshold tidb_force_priority tidb_general_log tidb_log_file_max_days
  tidb_memory_usage_alarm_ratio tidb_pprof_sql_cpu tidb_query_log_max_len tidb_rc_read_check_ts
  tidb_record_plan_in_slow_log tidb_service_scope tidb_slow_log_threshold tidb_stmt_summary_history_size
  tidb_stmt_summary_internal_query tidb_stmt_summary_max_sql_length tidb_stmt_summary_max_stmt_count
  tidb_stmt_summary_refresh_interval`);

/** Whether a schedule may set this global variable without a permission. */
export function isRestorable(name: string): boolean {
  return restorable.has(name);
}

export function isInstanceScoped(name: string): boolean {
  return instanceScoped.has(name);
}

/**
 * Returns the variables to save before the variables in `names` are set. They are restored in reverse order. Setting a
 * character set also resets its collation to the default, so the collation is saved too, and restored last.
 */
export function savedWith(names: readonly string[]): string[] {
  const collations = names.flatMap((name) => {
    const [, scope] = /^character_set_(server|database|connection)$/.exec(name) ?? [];
    return scope === undefined ? [] : [`collation_${scope}`];
  });
  return [...new Set([...collations, ...names])];
}
