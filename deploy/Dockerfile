# The build context is the folder of tarballs. For etcd-tikv, replace the name in both commands:
#
#   npm run pack @tikv-client/etcd-raft
#   docker build --file deploy/Dockerfile --target etcd-raft --tag etcd-raft packed

FROM gcr.io/etcd-development/etcd:v3.7.1 AS etcd

FROM node:24-bookworm-slim AS installed
WORKDIR /opt/tikv-toolkit
COPY . packed
RUN echo '{}' > package.json \
  && node packed/install.mjs npm --ignore-scripts --no-audit --cache=npm-cache \
  && rm -r npm-cache
ENV PATH=/opt/tikv-toolkit/node_modules/.bin:$PATH
# Half of these threads resolve names, so three names that hang delay no other.
ENV UV_THREADPOOL_SIZE=8
# The remedies of the alerts use etcdctl.
COPY --from=etcd /usr/local/bin/etcdctl /usr/local/bin/etcdctl
RUN etcdctl version

FROM installed AS etcd-tikv
RUN etcd-tikv --version
# Makes a missing --pd an error. Otherwise the data would be kept in memory and lost on exit.
ENV ETCD_PD=""
USER 1000:1000
ENTRYPOINT ["etcd-tikv"]

FROM installed AS etcd-raft
# RocksDB links against libatomic.
RUN apt-get update && apt-get install -y --no-install-recommends libatomic1 && rm -r /var/lib/apt/lists/*
RUN etcd-raft --version && install -d -o 1000 -g 1000 -m 700 /var/lib/etcd-raft
ENV ETCD_DATA_DIR=/var/lib/etcd-raft/data
VOLUME /var/lib/etcd-raft
USER 1000:1000
ENTRYPOINT ["etcd-raft"]
