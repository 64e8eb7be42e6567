apiVersion: v2
name: delayline
description: >-
  The Delayline relay, which delivers Kafka records later.
  The chart has been installed only into a control plane without nodes, so no pod has run.
version: 0.10.0
appVersion: 0.10.0
kubeVersion: ">=1.27.0-0"
