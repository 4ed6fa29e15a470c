description: You left the kubelet stopped.
breaks: [4]
after: ssh __NODE__ sudo systemctl stop kubelet
