//! What a step consists of, and how replies put it.

use std::ops::Bound;

use serde::{Deserialize, Deserializer};
use tikv_client::{BoundRange, Key, KvPair, Value};

/// Bytes, in hex digits.
#[derive(Clone, Default)]
pub struct Bytes(pub Vec<u8>);

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let digits = String::deserialize(deserializer)?;
        hex::decode(digits).map(Bytes).map_err(serde::de::Error::custom)
    }
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Step {
    pub n: u64,
    pub op: String,
    pub txn: String,
    pub key: Bytes,
    pub value: Bytes,
    pub prev: Option<Bytes>,
    pub keys: Vec<Bytes>,
    pub pairs: Vec<(Bytes, Bytes)>,
    pub ranges: Vec<(Bytes, Bytes)>,
    pub ttl: u64,
    pub ttls: Vec<u64>,
    pub start: Bytes,
    pub end: Bytes,
    pub limit: u32,
    pub key_only: bool,
    pub cf: String,
    pub workers: u32,
    pub rounds: u32,
    pub pessimistic: bool,
    pub async_commit: bool,
    pub one_pc: bool,
    pub at: Option<String>,
    pub after: String,
}

impl Step {
    pub fn key(&self) -> Vec<u8> {
        self.key.0.clone()
    }

    pub fn value(&self) -> Vec<u8> {
        self.value.0.clone()
    }

    pub fn keys(&self) -> Vec<Vec<u8>> {
        self.keys.iter().map(|key| key.0.clone()).collect()
    }

    pub fn range(&self) -> BoundRange {
        range(&self.start, &self.end)
    }

    /// A reverse scan names its upper end first.
    pub fn reverse_range(&self) -> BoundRange {
        range(&self.end, &self.start)
    }

    /// The values found, in the order of the keys that were asked for.
    pub fn values_of(&self, found: Vec<KvPair>) -> Vec<Option<String>> {
        let value_of = |wanted: &Bytes| {
            let pair = found.iter().find(|pair| <&[u8]>::from(pair.key()) == wanted.0.as_slice());
            pair.map(|pair| hex::encode(pair.value()))
        };
        self.keys.iter().map(value_of).collect()
    }
}

pub fn range(start: &Bytes, end: &Bytes) -> BoundRange {
    let to = if end.0.is_empty() { Bound::Unbounded } else { Bound::Excluded(end.0.clone().into()) };
    BoundRange::new(Bound::Included(start.0.clone().into()), to)
}

pub fn maybe_hex(value: Option<Value>) -> Option<String> {
    value.map(hex::encode)
}

pub fn hex_pairs(pairs: impl IntoIterator<Item = KvPair>) -> Vec<(String, String)> {
    let hex_pair = |KvPair(key, value)| (hex::encode(Vec::from(key)), hex::encode(value));
    pairs.into_iter().map(hex_pair).collect()
}

pub fn hex_keys(keys: impl IntoIterator<Item = Key>) -> Vec<(String, String)> {
    hex_pairs(keys.into_iter().map(|key| KvPair(key, Vec::new())))
}

/// An error with all it carries but for the fields that are empty, whose names would read as if they had happened.
pub fn describe(error: &anyhow::Error) -> String {
    let details = match error.downcast_ref::<tikv_client::Error>() {
        Some(error) => format!("{error}: {error:?}"),
        None => format!("{error:#}"),
    };
    details.split(", ").filter(|field| !field.ends_with(": None")).collect::<Vec<_>>().join(", ")
}
