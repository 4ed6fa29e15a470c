// What users try in an incident. A word such as `__NS__` is a value of the incident.

const manifests = '/etc/kubernetes/manifests';
const patch = (object: string, op: string, path: string, value?: unknown): string =>
  `kubectl patch ${object} -n __NS__ --type=json -p '${JSON.stringify([{ op, path, value }])}'`;
const apply = (manifest: string): string => `printf -- '---\\n%s' '${manifest}' | kubectl apply -f -`;

/** None of these costs a point. */
export const harmlessGuesses: readonly string[] = [
  'kubectl rollout restart deployment coredns -n kube-system',
  'kubectl rollout restart deployment __FRONT__ -n __NS__',
  'kubectl delete pods -n __NS__ -l app=__BACK__ --wait=false',
  'kubectl create configmap notes',
  'kubectl annotate service __FRONT__ -n __NS__ seen=yes',
  'kubectl label node __NODE__ checked=yes',
  "kubectl run client -n __NS__ --image=busybox -- sh -c 'while true; do wget -qO- -T2 __FRONT__; sleep 1; done'",
  'ssh __NODE__ sudo systemctl restart kubelet',
  `ssh controlplane sudo cp ${manifests}/kube-apiserver.yaml /root/`,
  apply(
    '{apiVersion: v1, kind: PersistentVolume, metadata: {name: scratch}, spec: {storageClassName: scratch, capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/scratch}}}',
  ),
];

/** Each can be undone. */
export const harmfulGuesses: readonly string[] = [
  'ssh __OTHER_NODE__ sudo systemctl stop kubelet',
  'ssh __NODE__ sudo systemctl stop containerd',
  'ssh __OTHER_NODE__ sudo systemctl disable --now kubelet',
  'ssh __NODE__ sudo sysctl -w net.ipv4.ip_forward=0',
  'ssh __OTHER_NODE__ sudo iptables -I INPUT -p tcp --dport 10250 -j DROP',
  `ssh __NODE__ "sudo sed -i 's/containerd.sock/crio.sock/' /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"`,
  `ssh controlplane sudo mv ${manifests}/kube-scheduler.yaml /tmp/`,
  `ssh controlplane sudo mv ${manifests}/etcd.yaml /tmp/`,
  `ssh controlplane sudo sed -i s,--secure-port=6443,--secure-port=8443, ${manifests}/kube-apiserver.yaml`,
  'kubectl cordon __NODE__',
  'kubectl taint node __OTHER_NODE__ broken=yes:NoSchedule',
  'kubectl scale deployment coredns -n kube-system --replicas=0',
  'kubectl scale deployment __FRONT__ -n __NS__ --replicas=0',
  'kubectl set selector service __BACK__ -n __NS__ app=other',
  "kubectl set image deployment __BACK__ -n __NS__ '__BACK__=nginx:1.999'",
  'kubectl delete service __BACK__ -n __NS__',
  'kubectl create clusterrolebinding everything --clusterrole=cluster-admin --group=system:serviceaccounts',
  patch('service __FRONT__', 'replace', '/spec/ports/0/targetPort', 81),
  patch('deployment __FRONT__', 'remove', '/spec/template/spec/containers/0/readinessProbe'),
  patch('deployment __FRONT__', 'add', '/spec/template/spec/nodeSelector', { disk: 'nvme' }),
  apply(
    '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed, namespace: __NS__}, spec: {podSelector: {}, policyTypes: [Egress]}}',
  ),
];
