description: You also removed an unrelated setting.
breaks: [constraints]
after: ssh node01 sudo sed -i /^rotateCertificates/d /var/lib/kubelet/config.yaml
