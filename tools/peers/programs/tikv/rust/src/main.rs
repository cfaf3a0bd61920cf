//! Executes key-value steps with the Rust tikv-client: one JSON object per line in, one per line out. It knows no expectations.

mod raw_steps;
mod step;
mod txn_steps;

use std::rc::Rc;
use std::time::Duration;

use anyhow::{Result, bail};
use raw_steps::RawSteps;
use serde_json::{Value, json};
use step::Step;
use tikv_client::Config;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::task::{JoinSet, LocalSet, spawn_local};
use txn_steps::TxnSteps;

/// One way to use the client: raw keys or transactions.
enum Steps {
    Raw(RawSteps),
    Txn(TxnSteps),
}

impl Steps {
    async fn open(mode: &str, pd: Vec<String>) -> Result<Self> {
        let config = Config::default().with_timeout(Duration::from_secs(60));
        Ok(match mode {
            "raw" => Self::Raw(RawSteps::open(pd, config).await?),
            "raw-v2" => Self::Raw(RawSteps::open(pd, config.with_default_keyspace()).await?),
            "txn" => Self::Txn(TxnSteps::open(pd, config).await?),
            "txn-v2" => Self::Txn(TxnSteps::open(pd, config.with_default_keyspace()).await?),
            _ => bail!("unknown mode {mode}"),
        })
    }

    fn operations(&self) -> Vec<&'static str> {
        match self {
            Self::Raw(steps) => steps.operations(),
            Self::Txn(steps) => steps.operations(),
        }
    }

    async fn execute(&self, step: &Step) -> Result<Value> {
        match self {
            Self::Raw(steps) => steps.execute(step).await,
            Self::Txn(steps) => steps.execute(step).await,
        }
    }
}

/// All steps run in this thread: the futures of the client can go to no other.
#[tokio::main]
async fn main() -> Result<()> {
    LocalSet::new().run_until(serve()).await
}

async fn serve() -> Result<()> {
    let mut arguments = std::env::args().skip(1);
    let mode = arguments.next().unwrap_or_default();
    let steps = Rc::new(Steps::open(&mode, arguments.collect()).await?);
    println!(
        "{}",
        json!({ "ready": true, "peer": "tikv-client (Rust)", "version": version(), "ops": steps.operations() })
    );

    let mut lines = BufReader::new(tokio::io::stdin()).lines();
    let mut running = JoinSet::new();
    while let Some(line) = lines.next_line().await? {
        let step: Step = serde_json::from_str(&line)?;
        let steps = steps.clone();
        running.spawn_local(async move {
            let n = step.n;
            // A task of its own, because the client panics at times.
            let outcome = spawn_local(async move { steps.execute(&step).await }).await;
            let mut reply = match outcome.map_err(anyhow::Error::from).flatten() {
                Ok(reply) => reply,
                Err(error) => json!({ "error": step::describe(&error) }),
            };
            reply["ok"] = json!(reply.get("error").is_none());
            reply["n"] = json!(n);
            println!("{reply}");
        });
    }
    running.join_all().await;
    Ok(())
}

/// The version of the client that this program was built with.
fn version() -> &'static str {
    let (_, found) =
        include_str!("../Cargo.lock").split_once("name = \"tikv-client\"\nversion = \"").unwrap_or_default();
    found.split('"').next().unwrap_or_default()
}
