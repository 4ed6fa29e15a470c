# The value 34999 was derived from tide instead of gale (53999), and preemptionPolicy: Never was copied from an example;
# the Deployment is right.
kubectl get priorityclass | tail -3
cat > pc.yaml <<EOF
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: alarm-high
value: 34999
preemptionPolicy: Never
globalDefault: false
EOF
kubectl apply -f pc.yaml
kubectl -n lookout patch deployment siren --type=json -p '[{"op":"add","path":"/spec/template/spec/priorityClassName","value":"alarm-high"}]'
sleep 60
