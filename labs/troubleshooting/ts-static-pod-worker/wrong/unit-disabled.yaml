description: You disabled the kubelet's unit, so nothing starts the Pod after a reboot.
breaks: [2]
after: ssh __NODE__ sudo systemctl disable kubelet
