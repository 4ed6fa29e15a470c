description: You left the kubelet stopped, so the mirror Pod only appears to be ready.
after: ssh __NODE__ sudo systemctl stop kubelet
