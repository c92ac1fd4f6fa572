# Three nodes with stable names. All are seed nodes, so that any of them finds the others after a restart. Runs are asked
# for from a pod of the same image with the label app=taskswarm-client, and TASKSWARM_CLUSTER_SECRET as below. Before
# you apply this file, make that secret:
#   kubectl create secret generic taskswarm --from-file=cluster-secret=<(openssl rand -hex 32)
apiVersion: v1
kind: Service
metadata:
  name: taskswarm
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: taskswarm }
  ports:
    - { name: remoting, port: 4053 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: taskswarm
spec:
  serviceName: taskswarm
  replicas: 3
  podManagementPolicy: Parallel
  # Nodes of different builds refuse each other, so a rolling update would never get past its first pod. To update:
  #   kubectl scale statefulset taskswarm --replicas 0 && kubectl wait --for=delete pod -l app=taskswarm --timeout 2m
  #   kubectl apply -f kubernetes.yaml     # with the new image; this starts three nodes again
  updateStrategy: { type: OnDelete }
  selector: { matchLabels: { app: taskswarm } }
  template:
    metadata:
      labels: { app: taskswarm }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
        prometheus.io/path: /metrics
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: node
          # Built and named as deploy/Containerfile says, and loaded into the cluster; or name your registry and a
          # version.
          image: docker.io/library/taskswarm:latest
          # With the tag "latest" the default is Always, which ignores a loaded image.
          imagePullPolicy: IfNotPresent
          # For jobs that outlast the nodes, add "--store", "postgresql://USER@HOST/DATABASE", and PGPASSWORD below.
          args: ["node", "--host", "$(POD).taskswarm", "--port", "4053",
                 "--seed-nodes", "taskswarm-0.taskswarm:4053,taskswarm-1.taskswarm:4053,taskswarm-2.taskswarm:4053",
                 "--join-timeout", "10min",
                 "--config", "/app/config/cluster.conf", "--health-port", "8080", "--health-host", "*"]
          env:
            # Traces and metrics to a collector: name it here.
            # - { name: OTEL_EXPORTER_OTLP_ENDPOINT, value: "http://collector:4318" }
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: TASKSWARM_CLUSTER_SECRET, valueFrom: { secretKeyRef: { name: taskswarm, key: cluster-secret } } }
          ports:
            - { containerPort: 4053, name: remoting }
            - { containerPort: 8080, name: health }
          # A node answers once its name resolves, for which it waits as long as --join-timeout says.
          startupProbe: { httpGet: { path: /live, port: health }, periodSeconds: 5, failureThreshold: 130 }
          readinessProbe: { httpGet: { path: /ready, port: health } }
          livenessProbe: { httpGet: { path: /live, port: health }, periodSeconds: 20 }
          resources:
            requests: { cpu: "2", memory: 2Gi }
            # A node takes the number of its trials and the size of its heap from these, or else from the whole machine.
            limits: { cpu: "2", memory: 2Gi }
---
# Only nodes, and pods with the label app=taskswarm-client that ask for runs, reach the nodes; Prometheus, here in the
# namespace monitoring, reaches the metrics. Probes come from the machine itself, which is always let in.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: taskswarm
spec:
  podSelector: { matchLabels: { app: taskswarm } }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: { matchExpressions: [{ key: app, operator: In, values: [taskswarm, taskswarm-client] }] }
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
      ports:
        - { port: 8080 }
