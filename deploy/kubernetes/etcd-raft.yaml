apiVersion: v1
kind: Service
metadata:
  name: etcd-raft
spec:
  selector: { app.kubernetes.io/name: etcd-raft }
  ports:
    - { name: client, port: 2379 }
---
apiVersion: v1
kind: Service
metadata:
  name: etcd-raft-peers
spec:
  clusterIP: None
  # The pods have to reach each other before they can become ready.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: etcd-raft }
  ports:
    - { name: client, port: 2379 }
    - { name: peer, port: 2380 }
    - { name: metrics, port: 2381 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: etcd-raft
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: etcd-raft }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd-raft
spec:
  # Scaling does not change the membership. Use etcdctl, and update ETCD_INITIAL_CLUSTER.
  replicas: 3
  serviceName: etcd-raft-peers
  podManagementPolicy: Parallel
  # A rollout waits until DNS caches have the new address of the last pod.
  minReadySeconds: 30
  selector:
    matchLabels: { app.kubernetes.io/name: etcd-raft }
  template:
    metadata:
      labels: { app.kubernetes.io/name: etcd-raft }
    spec:
      automountServiceAccountToken: false
      # Service links would add variables that start with ETCD_, which the server reads as flags.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: etcd-raft }
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: etcd-raft }
      containers:
        - name: etcd-raft
          # A placeholder that cannot be pulled. Build the image from deploy/Dockerfile.
          image: registry.invalid/etcd-raft
          env:
            - { name: ETCD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: DOMAIN, value: etcd-raft-peers.$(POD_NAMESPACE).svc }
            - name: ETCD_INITIAL_CLUSTER
              value: etcd-raft-0=https://etcd-raft-0.$(DOMAIN):2380,etcd-raft-1=https://etcd-raft-1.$(DOMAIN):2380,etcd-raft-2=https://etcd-raft-2.$(DOMAIN):2380
            # Change this to "existing" once the cluster runs, so that a member that has lost its data cannot start a new one.
            - { name: ETCD_INITIAL_CLUSTER_STATE, value: new }
            - { name: ETCD_DATA_DIR, value: /var/lib/etcd-raft/data }
            - { name: ETCD_ENGINE, value: rocksdb }
            - { name: ETCD_AUTO_COMPACTION_RETENTION, value: 1h }
            # A member whose data differs from the others' exits before it serves clients.
            - { name: ETCD_INITIAL_CORRUPT_CHECK, value: 'true' }
            - { name: ETCD_ADVERTISE_CLIENT_URLS, value: 'https://$(ETCD_NAME).$(DOMAIN):2379' }
            - { name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: 'https://$(ETCD_NAME).$(DOMAIN):2380' }
            - { name: ETCD_LISTEN_CLIENT_URLS, value: 'https://0.0.0.0:2379' }
            - { name: ETCD_LISTEN_PEER_URLS, value: 'https://0.0.0.0:2380' }
            - { name: ETCD_LISTEN_METRICS_URLS, value: 'http://0.0.0.0:2381' }
            - { name: ETCD_METRICS, value: extensive }
            - { name: ETCD_CERT_FILE, value: /etc/etcd-raft/tls/tls.crt }
            - { name: ETCD_KEY_FILE, value: /etc/etcd-raft/tls/tls.key }
            - { name: ETCD_TRUSTED_CA_FILE, value: /etc/etcd-raft/tls/ca.crt }
            - { name: ETCD_CLIENT_CERT_AUTH, value: 'true' }
            - { name: ETCD_PEER_CERT_FILE, value: /etc/etcd-raft/tls/tls.crt }
            - { name: ETCD_PEER_KEY_FILE, value: /etc/etcd-raft/tls/tls.key }
            - { name: ETCD_PEER_TRUSTED_CA_FILE, value: /etc/etcd-raft/tls/ca.crt }
            # Peers are recognized by their common name, because reverse DNS lags behind a pod's address.
            - { name: ETCD_PEER_CERT_ALLOWED_CN, value: etcd-raft }
            - { name: ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION, value: 'true' }
            # For etcdctl under "kubectl exec". The server does not read these.
            - { name: ETCDCTL_ENDPOINTS, value: $(ETCD_ADVERTISE_CLIENT_URLS) }
            - { name: ETCDCTL_CACERT, value: $(ETCD_TRUSTED_CA_FILE) }
            - { name: ETCDCTL_CERT, value: $(ETCD_CERT_FILE) }
            - { name: ETCDCTL_KEY, value: $(ETCD_KEY_FILE) }
            # Change this with the memory limit. Buffers and RocksDB are outside the heap.
            - { name: NODE_OPTIONS, value: --max-old-space-size=1024 }
            # Half of these threads resolve names, so three names that hang delay no other.
            - { name: UV_THREADPOOL_SIZE, value: '8' }
          ports:
            - { name: client, containerPort: 2379 }
            - { name: peer, containerPort: 2380 }
            - { name: metrics, containerPort: 2381 }
          # No CPU limit: throttling delays heartbeats.
          resources:
            requests: { cpu: '1', memory: 2Gi }
            limits: { memory: 2Gi }
          # Plain /livez fails until the member has found a quorum, and a restart would not help with that.
          # The port opens once the data is loaded, which may take 20 minutes here.
          startupProbe:
            httpGet: { port: metrics, path: '/livez?exclude=serializable_read' }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 600
          livenessProbe:
            httpGet: { port: metrics, path: '/livez?exclude=serializable_read' }
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { port: metrics, path: /readyz }
            periodSeconds: 5
            timeoutSeconds: 3
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: tls, mountPath: /etc/etcd-raft/tls, readOnly: true }
            - { name: data, mountPath: /var/lib/etcd-raft }
      volumes:
        - { name: tls, secret: { secretName: etcd-raft-tls } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
