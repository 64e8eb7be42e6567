# This chart has been installed only into a control plane without nodes, so no pod has run.
# Its tests start the commands of the pods as local processes.

# Required. The image that you have built from service/Dockerfile, with its tag or digest.
image: ""

# Environment variables; see docs/operator/configuration.md. A change replaces the replicas one by one.
# AWS_REGION and DELAYLINE_KAFKA_BOOTSTRAP_SERVERS are required, here or in `secrets`.
settings: {}
#  AWS_REGION: eu-central-1
#  DELAYLINE_KAFKA_BOOTSTRAP_SERVERS: kafka-1:9092,kafka-2:9092

# Environment variables from Secrets, which must exist before you install.
# After you change a Secret, run `kubectl rollout restart`.
secrets: {}
#  DELAYLINE_KAFKA_SASL_JAAS_CONFIG: {name: kafka-login, key: jaas}

# The number of replicas, or its minimum with autoscaling. With two, delivery continues when one fails.
# After `kubectl scale`, Helm 4 upgrades only with --force-conflicts.
replicas: 2

# 60 % of the memory limit is heap. docs/operator/capacity.md gives the rate for each size.
# Unless you set DELAYLINE_REPLICA_RATE, the CPU request determines it: 10000 from 1 CPU, 5000 from 500m, and 600 below that.
resources:
  requests: {cpu: 1, memory: 2Gi}
  limits: {memory: 2Gi}

# The replicas' account. Its IAM role needs iam-relay.json.
serviceAccount:
  # An existing account. By default, the chart creates one with the name of the release.
  name: ""
  annotations: {}
  #  eks.amazonaws.com/role-arn: arn:aws:iam::123456789012:role/delayline-relay

# A job that runs `delayline setup` before every install and upgrade. It creates what is missing and changes nothing else.
# If it fails, the replicas stay as they are. To upgrade while Kafka or AWS is unavailable, pass --no-hooks.
setup:
  enabled: true
  # Also create the queues, the table and the bucket. The job's role needs iam-setup.json for this, and for topics on MSK.
  aws: false
  partitions: 64
  # With 3 or more, min.insync.replicas is 2.
  replication: 3
  # The job runs before the chart creates the replicas' account, so it has its own, RELEASE-setup, which its IAM role must trust.
  # If you set nothing here, the job takes the name or the annotations of `serviceAccount`.
  serviceAccount:
    name: ""
    annotations: {}

# Scales ahead of a burst on delayline.replicas.needed, and on CPU. Needs KEDA, and a Prometheus that scrapes the replicas.
# When you turn this on for a running release, Kubernetes goes down to one replica until KEDA restores the minimum.
# KEDA starts no replica while it cannot reach Prometheus. To end a pause then, set autoscaling.keda.sh/paused-replicas to 2.
autoscaling:
  enabled: false
  maxReplicas: 20
  # Required if enabled, for example http://prometheus-operated.monitoring:9090
  prometheusUrl: ""

# Without the Prometheus operator, use the files in monitoring/ directly.
monitoring:
  # Creates a PodMonitor and a PrometheusRule.
  operator: false
  # Labels for both and for the dashboard. By default, kube-prometheus-stack selects only objects with the name of its own
  # release, such as {release: kube-prometheus-stack}.
  labels: {}
  # The URL or path of ops/runbooks, to which the alerts link.
  runbooks: ops/runbooks
  # The daily cost of AWS requests above which DelaylineCost fires.
  costAlarmUsd: 50
  # Creates a ConfigMap for Grafana's dashboard sidecar. One dashboard serves all releases, so enable it in only one.
  dashboard: false

# These apply to the pods of both the relay and the job.
podAnnotations: {}
podLabels: {}
imagePullSecrets: []
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
volumes: []
volumeMounts: []
