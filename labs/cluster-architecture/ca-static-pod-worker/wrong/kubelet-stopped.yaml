description: You left the kubelet stopped, so the mirror Pod only appears to be ready.
breaks: [2]
after: ssh __NODE__ sudo systemctl stop kubelet
