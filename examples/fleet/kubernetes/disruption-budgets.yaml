# Maintenance of the cluster never takes the sage and the standby at once.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: organizers
spec:
  minAvailable: 1
  selector:
    matchLabels: { app.kubernetes.io/component: organizer }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: judges
spec:
  maxUnavailable: 25%
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/component: judge }
