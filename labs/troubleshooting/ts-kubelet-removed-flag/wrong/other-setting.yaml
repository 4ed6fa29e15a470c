description: You also removed an unrelated setting.
after: ssh node01 sudo sed -i /^rotateCertificates/d /var/lib/kubelet/config.yaml
