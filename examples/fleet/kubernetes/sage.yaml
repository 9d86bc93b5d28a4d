apiVersion: v1
kind: Service
metadata:
  name: sage
spec:
  selector: { app.kubernetes.io/name: sage }
  # A node needs its peers to become ready, and to hand over its work when it stops.
  publishNotReadyAddresses: true
  ports:
    - { name: nodes, port: 9000 }
    - { name: api, port: 9080 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sage
spec:
  serviceName: sage
  # A second replica would create a second contest.
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: sage }
  template:
    metadata:
      labels: { app.kubernetes.io/name: sage, app.kubernetes.io/component: organizer }
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app.kubernetes.io/component: organizer }
      containers:
        - name: dikast
          image: dikast-contest
          args:
            - sage
            - --contest=/contest
            - --keys=/secrets/contest/contest.keys.json
            - --standby-secret-file=/secrets/standby/secret
            - --judge-secret-file=/secrets/judge/secret
            - --name=sage
            - --announce=sage:9000
            - --guests=8080
            - --jury-port=8090
            - --slots=1
          env:
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            # The sage and every standby have the same address. ingress/ replaces it with the public one.
            - { name: DIKAST_GUESTS_URL, value: "http://guests.$(NAMESPACE).svc.cluster.local:8080" }
          resources:
            requests: { cpu: "1", memory: 2Gi }
            limits: { cpu: "2", memory: 4Gi }
          volumeMounts:
            - { name: standby-secret, mountPath: /secrets/standby, readOnly: true }
            - { name: contest-keys, mountPath: /secrets/contest, readOnly: true }
      volumes:
        - { name: standby-secret, secret: { secretName: standby-secret } }
        - { name: contest-keys, secret: { secretName: contest-keys, optional: true } }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 20Gi }
