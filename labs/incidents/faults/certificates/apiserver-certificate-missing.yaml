# yaml-language-server: $schema=../../fault.schema.json
id: apiserver-certificate-missing
layer: certificates
skills: [certificates, apiserver]
title: The serving certificate of kube-apiserver is missing
symptom: api
observed: {as: api-unavailable}
passage: certificates#add-a-name-to-the-api-server-s-certificate
changes: [kube-apiserver, etcd]
inject:
  - host: controlplane
    run: |
      rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key
      crictl stop $(crictl ps -q --name kube-apiserver)
evidence:
  run: ssh controlplane 'sudo crictl logs --tail=5 $(sudo crictl ps -aq --name kube-apiserver | head -n 1)'
  pattern: 'apiserver.crt: no such file'
  isError: true
investigation: |
  # List the containers of the control plane
  # kube-apiserver has exited, while etcd is running.
  ssh controlplane sudo crictl ps -a
  #> (Running|Exited) +(etcd|kube-apiserver) +(\d+)

  # Read the log of kube-apiserver
  # The inner command prints the ID of its newest container. You can also copy the ID from the list.
  ssh controlplane 'sudo crictl logs --tail=10 $(sudo crictl ps -aq --name kube-apiserver | head -1)' 2>&1
  #> apiserver.crt: no such file

  # Look for the file
  # The certificate and its key are gone, but the CA is still there to sign new ones.
  ssh controlplane "ls /etc/kubernetes/pki | grep -E '^(apiserver|ca)'"
repair: |
  # Create the serving certificate again
  # kubeadm signs it with the cluster's CA, and includes the node's name and address.
  ssh controlplane sudo kubeadm init phase certs apiserver

  # Restart the kubelet
  # This resets its back-off delays, so it starts the crashing components at once.
  ssh controlplane sudo systemctl restart kubelet
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done

  # Add the cluster's other names
  # kubeadm does not read `certSANs` from the cluster, and keeps a certificate that exists. kube-apiserver reloads the new one.
  kubectl describe configmap kubeadm-config -n kube-system | grep -A 2 certSANs
  ssh controlplane sudo rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key
  ssh controlplane sudo kubeadm init phase certs apiserver --apiserver-cert-extra-sans=localhost,127.0.0.1
explanation: >-
  kube-apiserver cannot start without its certificate. kubeadm issues a new one from the cluster CA, so clients trust
  it if it has the name that they connect to.
