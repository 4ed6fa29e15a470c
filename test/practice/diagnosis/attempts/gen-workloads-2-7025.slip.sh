# The second container was inserted above the ports block, so the port public belongs to utils instead of bookings.
cat > p.yaml <<EOF
apiVersion: v1
kind: Pod
metadata:
  labels:
    run: bookings
    app: bookings
  name: bookings
  namespace: basalt
spec:
  containers:
  - env:
    - name: BATCH_SIZE
      value: "15"
    image: nginx:1.29
    name: bookings
  - name: utils
    image: busybox:1.36
    args: [sleep, infinity]
    ports:
    - containerPort: 80
      name: public
    resources: {}
EOF
kubectl create -f p.yaml
sleep 15
