#!/bin/sh
# Replaces a stopped member's data with /var/lib/etcd-raft/backup.db, and keeps the old data beside it.
# Run it as the member's user and with its environment. See docs/deploying.md.
set -eu
token=${1:?pass a new cluster token, the same on every member}
cd /var/lib/etcd-raft
exec /opt/tikv-toolkit/node_modules/.bin/etcd-raft snapshot restore backup.db --replace \
  --data-dir "${ETCD_DATA_DIR:-data}" --wal-dir "${ETCD_WAL_DIR:-}" \
  --name "$ETCD_NAME" --initial-advertise-peer-urls "$ETCD_INITIAL_ADVERTISE_PEER_URLS" \
  --initial-cluster "$ETCD_INITIAL_CLUSTER" --initial-cluster-token "$token" \
  --bump-revision 1000000000 --mark-compacted
