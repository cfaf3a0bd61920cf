//! Steps of named transactions and snapshots.

use std::cell::RefCell;
use std::collections::HashMap;
use std::rc::Rc;

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};
use tikv_client::{
    CheckLevel, Config, Snapshot, Timestamp, TimestampExt, Transaction, TransactionClient, TransactionOptions,
};
use tokio::sync::Mutex;

use crate::step::{Step, describe, hex_keys, hex_pairs, maybe_hex};

enum Open {
    Transaction(Transaction),
    Snapshot(Snapshot),
}

/// Both kinds read by the same calls, which no trait has.
macro_rules! read {
    ($open:expr, $from:ident => $call:expr) => {
        match $open {
            Open::Transaction($from) => $call,
            Open::Snapshot($from) => $call,
        }
    };
}

pub struct TxnSteps {
    client: TransactionClient,
    open: RefCell<HashMap<String, Rc<Mutex<Open>>>>,
}

impl TxnSteps {
    pub async fn open(pd: Vec<String>, config: Config) -> Result<Self> {
        Ok(Self { client: TransactionClient::new_with_config(pd, config).await?, open: RefCell::default() })
    }

    pub fn operations(&self) -> Vec<&'static str> {
        vec![
            "begin",
            "get",
            "batchGet",
            "scan",
            "reverseScan",
            "put",
            "insert",
            "delete",
            "lock",
            "getForUpdate",
            "commit",
            "rollback",
            "snapshot",
            "pessimistic",
            "asyncCommit",
            "onePc",
            "at",
            "keyOnly",
            "emptyValue",
            "abandon",
            "destroyRange",
            "collectGarbage",
        ]
    }

    pub async fn execute(&self, step: &Step) -> Result<Value> {
        match step.op.as_str() {
            "begin" => {
                let txn = self.client.begin_with_options(options(step)).await?;
                let start_ts = txn.start_timestamp().version().to_string();
                self.keep(step, Open::Transaction(txn));
                return Ok(json!({ "startTs": start_ts }));
            }
            "snapshot" => {
                let at = match at(step)? {
                    Some(at) => at,
                    None => self.client.current_timestamp().await?,
                };
                let start_ts = at.version().to_string();
                self.keep(step, Open::Snapshot(self.client.snapshot(at, options(step))));
                return Ok(json!({ "startTs": start_ts }));
            }
            "destroyRange" => {
                self.client.unsafe_destroy_range(step.range()).await?;
                return Ok(json!({}));
            }
            "collectGarbage" => {
                self.client.gc(at(step)?.context("a safe point is needed")?).await?;
                return Ok(json!({}));
            }
            _ => {}
        }
        let open = self.open.borrow().get(&step.txn).cloned().context("no such transaction")?;
        let mut open = open.lock().await;
        let open = &mut *open;
        Ok(match step.op.as_str() {
            "get" => {
                let value = read!(open, from => from.get(step.key()).await)?;
                json!({ "value": maybe_hex(value) })
            }
            "batchGet" => {
                let found = read!(open, from => from.batch_get(step.keys()).await?.collect());
                json!({ "values": step.values_of(found) })
            }
            "scan" if step.key_only => {
                let pairs = read!(open, from => hex_keys(from.scan_keys(step.range(), step.limit).await?));
                json!({ "pairs": pairs })
            }
            "scan" => {
                let pairs = read!(open, from => hex_pairs(from.scan(step.range(), step.limit).await?));
                json!({ "pairs": pairs })
            }
            "reverseScan" => {
                let range = step.reverse_range();
                let pairs = read!(open, from => hex_pairs(from.scan_reverse(range, step.limit).await?));
                json!({ "pairs": pairs })
            }
            _ => match open {
                Open::Transaction(txn) => self.write(txn, step).await?,
                Open::Snapshot(_) => bail!("a snapshot has no {}", step.op),
            },
        })
    }

    fn keep(&self, step: &Step, open: Open) {
        self.open.borrow_mut().insert(step.txn.clone(), Rc::new(Mutex::new(open)));
    }

    async fn write(&self, txn: &mut Transaction, step: &Step) -> Result<Value> {
        match step.op.as_str() {
            "put" => txn.put(step.key(), step.value()).await?,
            "insert" => txn.insert(step.key(), step.value()).await?,
            "delete" => txn.delete(step.key()).await?,
            "lock" => again_after_conflicts(async || txn.lock_keys(step.keys()).await).await?,
            "getForUpdate" => {
                let value = again_after_conflicts(async || txn.get_for_update(step.key()).await).await?;
                return Ok(json!({ "value": maybe_hex(value) }));
            }
            "commit" => {
                let commit_ts = txn.commit().await?.map(|at| at.version().to_string());
                return Ok(json!({ "commitTs": commit_ts }));
            }
            "rollback" => txn.rollback().await?,
            "abandon" => {
                abandon(txn, &step.after).await?;
                // Forgotten, it beats no more for the locks that it left.
                self.open.borrow_mut().remove(&step.txn);
            }
            other => bail!("unknown operation {other}"),
        }
        Ok(json!({}))
    }
}

fn at(step: &Step) -> Result<Option<Timestamp>> {
    Ok(step.at.as_ref().map(|at| at.parse()).transpose()?.map(Timestamp::from_version))
}

fn options(step: &Step) -> TransactionOptions {
    let mut options = match step.pessimistic {
        true => TransactionOptions::new_pessimistic(),
        false => TransactionOptions::new_optimistic(),
    };
    if step.async_commit {
        options = options.use_async_commit();
    }
    if step.one_pc {
        options = options.try_one_pc();
    }
    options.drop_check(CheckLevel::None)
}

/// Asks for locks as an SQL layer does: a statement that lost a race runs again at a newer timestamp.
async fn again_after_conflicts<T>(mut request: impl AsyncFnMut() -> tikv_client::Result<T>) -> Result<T> {
    loop {
        match request().await.map_err(anyhow::Error::from) {
            Err(error) if describe(&error).contains("WriteConflict") => {}
            outcome => return outcome,
        }
    }
}

/// Stops in the middle of a commit, as a client that dies there does, and leaves its locks.
async fn abandon(txn: &mut Transaction, after: &str) -> Result<()> {
    let (point, action) = match after {
        "prewrite" | "async" => ("after-prewrite", "return"),
        "primary" => ("before-commit-secondary", "return(0)"),
        _ => bail!("abandon after {after}"),
    };
    fail::cfg(point, action).map_err(anyhow::Error::msg)?;
    let outcome = txn.commit().await;
    // Secondaries are committed by a task that has to have met the point.
    tokio::time::sleep(std::time::Duration::from_millis(20)).await;
    fail::remove(point);
    match outcome {
        Err(tikv_client::Error::StringError(reason)) if reason.starts_with("failpoint") => Ok(()),
        outcome => Ok(outcome.map(drop)?),
    }
}
