# Add this file to the resources in kustomization.yaml. It needs an adapter, such as prometheus-adapter, that serves
# max(dikast_waiting_work_seconds) of the sage and the standby as an external metric. Prometheus needs a token of its own
# for each of them, because tokens are not shared (see "Autoscaling" in docs/guides/fleet.md).
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: judge
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: judge }
  minReplicas: 2
  maxReplicas: 80
  metrics:
    - type: External
      external:
        metric: { name: dikast_waiting_work_seconds }
        # One judge for every ten seconds of waiting work.
        target: { type: AverageValue, averageValue: "10" }
  behavior:
    # The queue is empty as soon as there are enough judges, which does not mean that there are too many.
    scaleDown:
      stabilizationWindowSeconds: 600
      policies: [{ type: Percent, value: 10, periodSeconds: 60 }]
