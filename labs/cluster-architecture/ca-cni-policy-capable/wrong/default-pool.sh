# The Installation has the default IP pool, which the operator rejects, so the installation stops.
#breaks 1
ssh controlplane kubectl create -f /opt/network/tigera-operator.yaml
ssh controlplane kubectl create -f /opt/network/custom-resources.yaml
sleep 120
