# This Indexed Job needs Kubernetes 1.33, an image with raftscope, and a volume that all pods can write to.
# If a pod is evicted, the next one continues its shard. A shard that finds something new runs to its end,
# and then counts as failed. Afterwards, merge the results wherever the volume is mounted:
#
#   raftscope explore --merge /results/shard-* --out /results/all
apiVersion: batch/v1
kind: Job
metadata:
  name: raftscope-explore
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 3
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions: [{type: DisruptionTarget}]
      - action: FailIndex # something is new, so a retry would not help
        onExitCodes: {operator: In, values: [1]}
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: explore
          image: registry.example.com/raftscope
          command: [raftscope, explore, 5000h, --seed=1, --shard=$(JOB_COMPLETION_INDEX)/8, --out=/results/shard-$(JOB_COMPLETION_INDEX)]
          resources:
            limits: {cpu: "4", memory: 2Gi}
          volumeMounts:
            - {name: results, mountPath: /results}
            - {name: nodes, mountPath: /dev/shm}
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: raftscope-results}
        - name: nodes # for the nodes' files; a container's own /dev/shm is small
          emptyDir: {medium: Memory}
