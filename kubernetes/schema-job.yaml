# Creates the schema, or upgrades it to the image's release while the old frontends serve.
apiVersion: batch/v1
kind: Job
metadata:
  name: leasehold-schema
spec:
  backoffLimit: 6
  # A job cannot be changed. Once it is gone, the next `kubectl apply` runs it again.
  ttlSecondsAfterFinished: 600
  template:
    metadata:
      labels:
        app.kubernetes.io/name: leasehold
        app.kubernetes.io/component: schema
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 467
        runAsGroup: 467
        fsGroup: 467
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: schema
          image: leasehold
          command:
            - sh
            - -c
            - if leasehold-admin db-version $DB; then leasehold-admin db-upgrade $DB; else leasehold-admin db-init $DB; fi
          env:
            # The same database as in leasehold.yaml.
            - {name: DB, value: pgsql -h db.example -u leasehold -n leasehold}
            - {name: LEASEHOLD_DB_PASSWORD_FILE, value: /run/secrets/leasehold/db-password}
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: secrets, mountPath: /run/secrets/leasehold, readOnly: true}
      volumes:
        - name: secrets
          secret: {secretName: leasehold, defaultMode: 288} # 0440
