apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: instruments
value: __USED__
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: safety
value: 80000
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: visitors
value: 1000
---
apiVersion: v1
kind: Pod
metadata:
  name: telescope
  namespace: __NS__
spec:
  priorityClassName: instruments
  containers:
    - name: telescope
      image: nginx:1.29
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
          containers:
            - name: compile
              image: busybox:1.37
              command: [sh, -c, 'for planet in mars venus saturn; do echo "$planet computed" >> /work/run.log; sleep 2; done']
              volumeMounts:
                - {name: work, mountPath: /work}
            - name: forwarder
              image: busybox:1.37
              command: [sh, -c, 'touch /work/run.log; tail -f /work/run.log']
              volumeMounts:
                - {name: work, mountPath: /work}
          volumes:
            - name: work
              emptyDir: {}
