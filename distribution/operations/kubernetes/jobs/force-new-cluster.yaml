# Makes a new cluster out of one pod, when a majority of the members is gone for good. Read first what that costs:
# docs/clusters/operate.md#if-a-majority-of-the-voters-is-gone-for-good
apiVersion: batch/v1
kind: Job
metadata:
  generateName: election-force-
  labels:
    app.kubernetes.io/component: election-members
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        # The NetworkPolicy lets it in.
        election-client: "true"
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: members
          # The image that the nodes have.
          image: registry.example.org/platform/election:3.0.0
          args: [members, force-new-cluster, --yes-i-lose-the-other-members]
          env:
            # The pod that is left, twice: here, and in the name of its volume below.
            - name: NODE_ID
              value: "1"
            - name: ELECTION_CLUSTER_ID
              value: election
            - name: ELECTION_DATA_DIR
              value: /var/lib/election
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/election
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: data-election-1
        - name: tmp
          emptyDir:
            sizeLimit: 16Mi
