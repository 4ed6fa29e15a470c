description: You left the kubelet of the new node stopped.
breaks: [2]
after: ssh __NODE__ sudo systemctl stop kubelet
