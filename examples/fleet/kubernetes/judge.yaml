apiVersion: apps/v1
kind: Deployment
metadata:
  name: judge
spec:
  strategy:
    rollingUpdate: { maxSurge: 25%, maxUnavailable: 0 }
  selector:
    matchLabels: { app.kubernetes.io/name: judge }
  template:
    metadata:
      labels: { app.kubernetes.io/name: judge, app.kubernetes.io/component: judge }
    spec:
      containers:
        - name: dikast
          image: dikast
          args:
            - join
            - --from=sage:9000,standby:9000
            - --secret-file=/secrets/judge/secret
            - --slots=1
          resources:
            requests: { cpu: "1", memory: 2Gi }
            limits: { cpu: "2", memory: 4Gi }
      volumes:
        - { name: data, emptyDir: { sizeLimit: 20Gi } }
