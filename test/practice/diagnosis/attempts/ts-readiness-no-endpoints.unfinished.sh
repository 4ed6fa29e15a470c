# The probe still has /healthz; the debug Pod, the unedited backup and the restart are harmless.
kubectl -n vineyard get deploy mower -o yaml > mower-backup.yaml
kubectl -n vineyard run dbg --image=busybox:1.37 --restart=Never -- wget -qO- -T2 mower
kubectl -n vineyard rollout restart deploy/mower
sleep 30
kubectl -n vineyard logs dbg
kubectl -n vineyard get pods
