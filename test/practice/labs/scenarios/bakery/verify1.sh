#!/bin/bash
kubectl create configmap inspected >/dev/null
replicas=$(kubectl get deployment oven -o jsonpath='{.spec.replicas}')
echo "oven has $replicas replicas"
[ "$replicas" = 2 ]
