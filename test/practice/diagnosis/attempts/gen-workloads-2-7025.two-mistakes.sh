# The variable is named WORKER instead of WORKERS, and the command of tools is the single string "sleep infinity", which
# cannot start.
kubectl -n basalt apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata:
  name: bookings
  labels: {app: bookings}
spec:
  containers:
  - name: tools
    image: busybox:1.36
    command: ["sleep infinity"]
  - name: bookings
    image: nginx:1.29
    ports:
    - {name: http, containerPort: 80, protocol: TCP}
    env:
    - {name: WORKER, value: "4"}
EOF
sleep 20
kubectl -n basalt get po
