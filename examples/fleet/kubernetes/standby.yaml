apiVersion: v1
kind: Service
metadata:
  name: standby
spec:
  selector: { app.kubernetes.io/name: standby }
  # A node needs its peers to become ready, and to hand over its work when it stops.
  publishNotReadyAddresses: true
  ports:
    - { name: nodes, port: 9000 }
    - { name: api, port: 9080 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: standby
spec:
  serviceName: standby
  # Nodes need an address for each standby, so copy this file to add another.
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: standby }
  template:
    metadata:
      labels: { app.kubernetes.io/name: standby, app.kubernetes.io/component: organizer }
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
          image: dikast
          args:
            - join
            - --from=sage:9000
            - --secret-file=/secrets/standby/secret
            - --judge-secret-file=/secrets/judge/secret
            - --name=standby
            - --announce=standby:9000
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
      volumes:
        - { name: standby-secret, secret: { secretName: standby-secret } }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 20Gi }
