# Links the configured path to the installed binary. systemd restarts the kubelet automatically.
ssh controlplane 'sudo mkdir -p $(dirname __BINARY__) && sudo ln -s /usr/bin/kubelet __BINARY__'
