# What the sage, the standby and the judges have in common. Kustomize ignores this patch's kind and name.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: every-node
spec:
  template:
    spec:
      # A stopping node first hands over its work.
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The image has no init process, so the pod's own reaps the sandbox's processes.
      shareProcessNamespace: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        # Otherwise every restart would make the key files readable by the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: dikast
          imagePullPolicy: IfNotPresent
          env:
            - { name: DIKAST_LISTEN, value: "9000" }
            - { name: DIKAST_API, value: "0.0.0.0:9080" }
            - { name: DIKAST_WEB, value: "off" }
            - { name: DIKAST_KEEP_AWAKE, value: "off" }
            - { name: DIKAST_WARM_UP, value: "on" }
          ports:
            - { name: nodes, containerPort: 9000 }
            - { name: api, containerPort: 9080 }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          # At its first start the sage may encrypt tests and measure time limits, and the others wait for it.
          startupProbe:
            httpGet: { path: /livez, port: api }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 900
          livenessProbe:
            httpGet: { path: /livez, port: api }
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: api }
            periodSeconds: 2
            timeoutSeconds: 10
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
            - { name: judge-secret, mountPath: /secrets/judge, readOnly: true }
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: judge-secret, secret: { secretName: judge-secret } }
