# You copied the kubelet to the wrong path instead of correcting the unit.
#breaks constraints
ssh controlplane 'sudo mkdir -p $(dirname __BINARY__) && sudo cp /usr/bin/kubelet __BINARY__'
