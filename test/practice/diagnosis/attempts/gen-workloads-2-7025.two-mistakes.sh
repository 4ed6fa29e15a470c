# The variable is named BATCH_SIZES instead of BATCH_SIZE, and the command of utils is the single string "sleep infinity", which
# cannot start.
kubectl -n basalt apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata:
  name: bookings
  labels: {app: bookings}
spec:
  containers:
  - name: utils
    image: busybox:1.36
    command: ["sleep infinity"]
  - name: bookings
    image: nginx:1.29
    ports:
    - {name: public, containerPort: 80, protocol: TCP}
    env:
    - {name: BATCH_SIZES, value: "15"}
EOF
sleep 20
kubectl -n basalt get po
