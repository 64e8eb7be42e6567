{{- if .Values.setup.enabled }}
{{- $name := printf "%s-setup" .Release.Name }}
{{- $account := .Values.setup.serviceAccount }}
{{- if not (or $account.name $account.annotations) }}
{{- $account = .Values.serviceAccount }}
{{- end }}
{{- if not $account.name }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "delayline.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    {{- with $account.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
---
{{- end }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "delayline.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  # Setup leaves existing resources alone, so a retry could succeed and hide that the first attempt left one unfinished.
  backoffLimit: 0
  ttlSecondsAfterFinished: 86400 # keeps the log for a day
  template:
    metadata: {{- include "delayline.podMetadata" (list . $name) | nindent 6 }}
    spec:
      {{- include "delayline.podSpec" . | nindent 6 }}
      serviceAccountName: {{ $account.name | default $name | quote }}
      restartPolicy: Never
      containers:
        - name: setup
          {{- include "delayline.container" . | nindent 10 }}
          {{- with .Values.setup }}
          args:
            - setup
            {{- if .aws }}
            - --aws
            {{- end }}
            - --partitions={{ int .partitions }}
            - --dead-letter-partitions={{ min .partitions 8 }}
            - --replication={{ int .replication }}
            - --topic-config=min.insync.replicas={{ ge (int .replication) 3 | ternary 2 1 }}
          {{- end }}
{{- end }}
