//! Raw key-value steps.

use std::ops::RangeBounds;

use anyhow::{Result, bail, ensure};
use serde_json::{Value, json};
use tikv_client::{BoundRange, ColumnFamily, Config, KvPair, RawClient};
use tokio::task::JoinSet;

use crate::step::{Bytes, Step, hex_keys, hex_pairs, maybe_hex, range};

pub struct RawSteps {
    client: RawClient,
    keyspace: bool,
}

impl RawSteps {
    pub async fn open(pd: Vec<String>, config: Config) -> Result<Self> {
        let keyspace = config.keyspace.is_some();
        Ok(Self { client: RawClient::new_with_config(pd, config).await?, keyspace })
    }

    pub fn operations(&self) -> Vec<&'static str> {
        let mut operations = vec![
            "get",
            "put",
            "delete",
            "batchGet",
            "batchPut",
            "batchDelete",
            "deleteRange",
            "scan",
            "reverseScan",
            "batchScan",
            "getTtl",
            "cas",
            "casRace",
            "ttlPerPair",
            "ttlForAll",
        ];
        if !self.keyspace {
            operations.push("cf");
        }
        operations
    }

    pub async fn execute(&self, step: &Step) -> Result<Value> {
        let client = match step.cf.as_str() {
            "" => self.client.clone(),
            cf => self.client.with_cf(ColumnFamily::try_from(cf)?),
        };
        Ok(match step.op.as_str() {
            "get" => json!({ "value": maybe_hex(client.get(step.key()).await?) }),
            "put" => done(client.put_with_ttl(step.key(), step.value(), step.ttl).await?),
            "delete" => done(client.delete(step.key()).await?),
            "batchGet" => json!({ "values": step.values_of(client.batch_get(step.keys()).await?) }),
            "batchPut" => done(batch_put(&client, step).await?),
            "batchDelete" => done(client.batch_delete(step.keys()).await?),
            "deleteRange" => done(client.delete_range(step.range()).await?),
            "scan" | "reverseScan" => json!({ "pairs": scan(&client, step).await? }),
            "batchScan" => json!({ "ranges": batch_scan(&client, step).await? }),
            "getTtl" => json!({ "ttl": client.get_key_ttl_secs(step.key()).await? }),
            "cas" => {
                let previous = step.prev.clone().map(|value| value.0);
                let atomic = client.with_atomic_for_cas();
                let (previous, swapped) = atomic.compare_and_swap(step.key(), previous, step.value()).await?;
                json!({ "swapped": swapped, "previous": maybe_hex(previous) })
            }
            "casRace" => {
                let mut workers = JoinSet::new();
                for _ in 0..step.workers {
                    workers.spawn_local(count_up(client.with_atomic_for_cas(), step.key(), step.rounds));
                }
                done(workers.join_all().await.into_iter().collect::<Result<()>>()?)
            }
            other => bail!("unknown operation {other}"),
        })
    }
}

fn done(_: ()) -> Value {
    json!({})
}

async fn batch_put(client: &RawClient, step: &Step) -> Result<()> {
    let pair_of = |(key, value): &(Bytes, Bytes)| KvPair::new(key.0.clone(), value.0.clone());
    let pairs: Vec<KvPair> = step.pairs.iter().map(pair_of).collect();
    match step.ttls.as_slice() {
        [] => client.batch_put(pairs).await?,
        [ttl] => client.batch_put_with_ttl(pairs, std::iter::repeat(*ttl)).await?,
        ttls => {
            ensure!(ttls.len() == pairs.len(), "as many ttls as pairs are needed");
            client.batch_put_with_ttl(pairs, ttls.to_vec()).await?
        }
    }
    Ok(())
}

async fn scan(client: &RawClient, step: &Step) -> Result<Vec<(String, String)>> {
    let limit = step.limit;
    Ok(match (step.op.as_str(), step.key_only) {
        ("scan", true) => hex_keys(client.scan_keys(step.range(), limit).await?),
        ("scan", false) => hex_pairs(client.scan(step.range(), limit).await?),
        (_, true) => hex_keys(client.scan_keys_reverse(step.reverse_range(), limit).await?),
        (_, false) => hex_pairs(client.scan_reverse(step.reverse_range(), limit).await?),
    })
}

/// The client gives the pairs of all ranges in one list; here they are in no two of them.
async fn batch_scan(client: &RawClient, step: &Step) -> Result<Vec<Vec<(String, String)>>> {
    let ranges = step.ranges.iter().map(|(start, end)| range(start, end));
    let found = client.batch_scan(ranges.clone(), step.limit).await?;
    let inside = |part: BoundRange| found.iter().filter(move |pair| part.contains(pair.key())).cloned();
    Ok(ranges.map(|part| hex_pairs(inside(part))).collect())
}

/// Counts a key up with compare-and-swap; every round must count once.
async fn count_up(client: RawClient, key: Vec<u8>, rounds: u32) -> Result<()> {
    let mut round = 0;
    while round < rounds {
        let previous = client.get(key.clone()).await?;
        let count: u32 = match &previous {
            Some(value) => std::str::from_utf8(value)?.parse()?,
            None => 0,
        };
        let (_, swapped) = client.compare_and_swap(key.clone(), previous, (count + 1).to_string()).await?;
        round += u32::from(swapped);
    }
    Ok(())
}
