#!/bin/bash
set -euo pipefail
echo preheating
sleep 900
kubectl apply -f manifests/oven.yaml
kubectl rollout status deployment oven
touch /tmp/ready
