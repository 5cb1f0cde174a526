apiVersion: apps/v1
kind: Deployment
metadata:
  name: leasehold
spec:
  replicas: 3
  selector:
    matchLabels: &labels
      app.kubernetes.io/name: leasehold
      app.kubernetes.io/component: frontend
  # Old pods serve until new ones are ready, which may have to wait for the job's new schema.
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  template:
    metadata:
      labels: *labels
    spec:
      automountServiceAccountToken: false
      # Kubernetes would otherwise define variables that begin with LEASEHOLD_, after the service.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 20
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          # Nodes that cannot take the pod do not count, and neither do the pods of an earlier rollout.
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector: {matchLabels: *labels}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: *labels}
      securityContext:
        runAsNonRoot: true
        runAsUser: 467
        runAsGroup: 467
        fsGroup: 467
        seccompProfile: {type: RuntimeDefault}
        # Ports 67 and 547 then need no capability. This applies only inside the pod.
        sysctls:
          - {name: net.ipv4.ip_unprivileged_port_start, value: "67"}
      containers:
        - name: frontend
          image: leasehold
          # The program's file asks for CAP_NET_RAW, which Pod Security forbids and relayed clients do not need.
          # Started through the dynamic loader, it runs without the file's capabilities.
          command: [ld.so, /usr/local/bin/leasehold, -c, /etc/leasehold/leasehold.yaml]
          env:
            - {name: LEASEHOLD_DB_PASSWORD_FILE, value: /run/secrets/leasehold/db-password}
          ports:
            - {name: dhcp4, containerPort: 67, protocol: UDP}
            - {name: dhcp6, containerPort: 547, protocol: UDP}
            - {name: gossip, containerPort: 7946, protocol: UDP}
            - {name: http, containerPort: 8000, protocol: TCP}
          # Without its database a frontend is alive but not ready. A restart would not help it.
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          lifecycle:
            # Keeps answering until the service has stopped sending messages here.
            preStop:
              exec: {command: [sleep, "5"]}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: configuration, mountPath: /etc/leasehold, readOnly: true}
            - {name: secrets, mountPath: /run/secrets/leasehold, readOnly: true}
      volumes:
        - name: configuration
          configMap: {name: leasehold}
        - name: secrets
          secret: {secretName: leasehold, defaultMode: 288} # 0440
