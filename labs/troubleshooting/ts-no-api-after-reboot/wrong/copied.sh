# You copied the kubelet to the wrong path instead of correcting the unit.
ssh controlplane 'sudo mkdir -p $(dirname __BINARY__) && sudo cp /usr/bin/kubelet __BINARY__'
