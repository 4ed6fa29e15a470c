description: You disabled the kubelet's unit, so it does not start after a reboot.
breaks: [2]
after: ssh node01 sudo systemctl disable kubelet
