# The public addresses. DIKAST_TRUSTED_PROXIES must be the range of your ingress controller's pods.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sage
spec:
  template:
    spec:
      containers:
        - name: dikast
          env:
            - { name: DIKAST_GUESTS_URL, value: "https://contest.example.org" }
            - { name: DIKAST_JURY_URL, value: "https://jury.example.org" }
            - { name: DIKAST_TRUSTED_PROXIES, value: 10.244.0.0/16 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: standby
spec:
  template:
    spec:
      containers:
        - name: dikast
          env:
            - { name: DIKAST_GUESTS_URL, value: "https://contest.example.org" }
            - { name: DIKAST_JURY_URL, value: "https://jury.example.org" }
            - { name: DIKAST_TRUSTED_PROXIES, value: 10.244.0.0/16 }
