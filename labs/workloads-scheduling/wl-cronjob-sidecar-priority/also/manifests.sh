# Recreates the CronJob from a manifest.
kubectl delete cronjob almanac -n __NS__
kubectl apply -f - <<'EOF'
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: __CLASS__
value: __VALUE__
preemptionPolicy: Never
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: almanac
  namespace: __NS__
spec:
  schedule: 30 2 1 * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 5
          priorityClassName: __CLASS__
          initContainers:
            - name: forwarder
              image: busybox:1.37
              command: [sh, -c, 'touch /work/run.log; tail -f /work/run.log']
              volumeMounts:
                - {name: work, mountPath: /work}
              restartPolicy: Always
          containers:
            - name: compile
              image: busybox:1.37
              command: [sh, -c, 'for planet in mars venus saturn; do echo "$planet computed" >> /work/run.log; sleep 2; done']
              volumeMounts:
                - {name: work, mountPath: /work}
          volumes:
            - name: work
              emptyDir: {}
EOF
kubectl create job almanac-trial -n __NS__ --from=cronjob/almanac
