# You referenced the wrong key of the ConfigMap.
#breaks 2
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"__APP__","env":[{"name":"__ENV__","valueFrom":{"configMapKeyRef":{"name":"timetable","key":"first"}}}]}]}}}}'
