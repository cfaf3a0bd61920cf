# Merge this into your configuration. The alerts and the dashboard need one job per cluster or store, with a name that
# starts with etcd-raft or etcd-tikv, and a scrape interval of at most 30 s.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: etcd-raft
    static_configs:
      - targets: ['10.0.0.1:2381', '10.0.0.2:2381', '10.0.0.3:2381']
  - job_name: etcd-tikv
    static_configs:
      - targets: ['10.0.1.1:2381', '10.0.1.2:2381', '10.0.1.3:2381']
