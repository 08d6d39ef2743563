# Founds the cluster or changes its members, one command a Job. Write it into args, then:
#   kubectl create -f distribution/operations/kubernetes/jobs/change-members.yaml
apiVersion: batch/v1
kind: Job
metadata:
  generateName: election-members-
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
          # Or: members, init    or: members, remove, "4"
          # The members' secret signs the command, and is never sent.
          args: [members, add, "4=election-4.election:7101", --shared-secret-file=/etc/election/peers/secret]
          env:
            - name: ELECTION_URL
              value: http://election-1.election:7101,http://election-2.election:7101,http://election-3.election:7101,http://election-4.election:7101,http://election-5.election:7101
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
            - name: tmp
              mountPath: /tmp
            - name: peers
              mountPath: /etc/election/peers
              readOnly: true
      volumes:
        - name: peers
          secret:
            secretName: election-peers
            defaultMode: 0440
        - name: tmp
          emptyDir:
            sizeLimit: 16Mi
