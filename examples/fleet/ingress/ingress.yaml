# Both machines accept the jury's links, but a browser must stay with one. Most ingress controllers bypass
# sessionAffinity, so also turn on their sticky sessions for this Service.
apiVersion: v1
kind: Service
metadata:
  name: jury
spec:
  selector: { app.kubernetes.io/component: organizer }
  sessionAffinity: ClientIP
  ports:
    - { name: jury, port: 8090 }
---
# The controller must accept requests of 6 MB, and must not buffer responses.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: dikast
spec:
  # `kubectl get ingressclass` lists your cluster's classes. Without one, only a default controller would serve this.
  ingressClassName: nginx
  tls:
    - hosts: [contest.example.org, jury.example.org]
      secretName: dikast-tls
  rules:
    - host: contest.example.org
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: guests, port: { name: guests } }
    - host: jury.example.org
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: jury, port: { name: jury } }
