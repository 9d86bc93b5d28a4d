# One address for guests. Any request may go to the sage or to any standby, so it needs no affinity.
apiVersion: v1
kind: Service
metadata:
  name: guests
spec:
  selector: { app.kubernetes.io/component: organizer }
  ports:
    - { name: guests, port: 8080 }
