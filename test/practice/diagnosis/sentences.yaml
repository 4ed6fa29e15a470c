# Tiny tasks for sentences.proof.ts. A task passes if `read` prints what it does after the solution, or without `read`, if
# answer.txt is the same. A mistake is a script, or a text of the solution and its replacement.

Service:
  task: Use port `80`.
  solution: |
    echo '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: shop}, ports: [{port: 80, targetPort: 8080}]}}' > web.yaml
    kubectl apply -f web.yaml
  read: kubectl get service web -o jsonpath='{.spec.selector} {.spec.ports}'
  mistakes:
    a stated value: ['port: 80,', 'port: 81,']
    a default value: [', targetPort: 8080', '']
    two swapped values: ['port: 80, targetPort: 8080', 'port: 8080, targetPort: 80']
    a misspelled selector: [shop, shpo]
    a dry run: [apply, apply --dry-run=server]
    a manifest that is not applied: [kubectl apply -f, cat]
    a correction that is not applied:
      - kubectl apply -f web.yaml
      - "sed -i s/8080/9090/ web.yaml\nkubectl apply -f web.yaml\nsed -i s/9090/8080/ web.yaml"
    a failure that another command has resolved:
      - kubectl apply -f web.yaml
      - "kubectl create service clusterip web --tpc=80\nsed 's/, targetPort: 8080//' web.yaml | kubectl apply -f -"

Secret:
  task: Store `oak` in namespace `kube-public`.
  solution: kubectl create secret generic web -n kube-public --from-literal=key=oak
  read: kubectl get secret web -n kube-public -o jsonpath='{.data}'
  mistakes:
    a newline: [=oak, "=$'oak\\n'"]
    an encoded value: [=oak, =b2Fr]
    no namespace: [-n kube-public, '']
    another name: [web, wbe]
    an unknown flag: [literal, litreal]

ConfigMap:
  prepare:
    - kubectl create configmap web -n kube-public --from-literal=size=3
  solution: kubectl label configmap web -n kube-public tier=front team=sales
  read: kubectl get configmap web -n kube-public -o jsonpath='{.data} {.metadata.labels}'
  mistakes:
    no namespace: [-n kube-public, '']
    a missing argument: [team=sales, '']
    a failure that the same line corrects: kubectl lable configmap web a=b; kubectl label configmap web -n kube-public tier=front
    a failure next to another command: kubectl label cm web a=b; kubectl get ns
    a deletion: kubectl delete configmap web -n kube-public
    a changed value: kubectl patch configmap web -n kube-public -p '{"data":{"size":"4"}}'
    a removed value: kubectl patch configmap web -n kube-public -p '{"data":{"size":null},"dtaa":{}}'

Pod template:
  solution: |
    kubectl create deployment web --image=nginx:1.29 --replicas=0
    kubectl set resources deployment web --requests=cpu=100m
    kubectl patch deployment web -p 'spec: {template: {spec: {volumes: [{name: key, secret: {secretName: key, defaultMode: 0440}}]}}}'
  read: kubectl get deployment web -o jsonpath='{..resources} {..defaultMode}'
  mistakes:
    a decimal mode: ['0440', '440']
    whole cores: [100m, '100']

command:
  solution: |
    kubectl create deployment web --image=busybox:1.36 --replicas=0 -- sleep infinity
  read: kubectl get deployment web -o jsonpath='{..command}'
  mistakes:
    one list item: [sleep infinity, "'sleep infinity'"]

environment:
  prepare:
    - kubectl create configmap web --from-literal=SIZE=3
    - kubectl create deployment web --image=nginx:1.29
    - kubectl set env deployment web --from=configmap/web
  solution: |
    kubectl patch configmap web -p '{"data":{"SIZE":"4"}}'
    kubectl rollout restart deployment web
    sleep 40
  read: kubectl exec deployment/web -- printenv SIZE
  mistakes:
    no restart: [restart, status]
    no patience: [sleep 40, '']

slow rollout:
  prepare:
    - kubectl create deployment web --image=nginx:1.29 --replicas=0
    - kubectl patch deployment web -p '{"spec":{"minReadySeconds":20}}'
  solution: |
    kubectl scale deployment web --replicas=2
    sleep 40
  read: kubectl get deployment web -o jsonpath='{.status.availableReplicas}'
  mistakes:
    too few replicas: ['=2', '=1']

Ingress:
  solution: kubectl create ingress web --rule='shop.example/*=web:80'
  read: kubectl get ingress -o jsonpath='{.items[*].spec}'
  mistakes:
    a second object: [kubectl, "kubectl create ingress old --default-backend=web:80\nkubectl"]
    an exact path: ['*', '']
    the port of the container: [':80', ':8080']

two ports:
  solution: kubectl create service clusterip web --tcp=80:8080
  read: kubectl get service web -o jsonpath='{.spec.ports[0].port} {.spec.ports[0].targetPort}'
  mistakes:
    swapped in a flag: ['80:8080', '8080:80']

NetworkPolicy:
  solution: |
    kubectl create -f - <<EOF
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {policyTypes: [Ingress],
      ingress: [{from: [{namespaceSelector: {}, podSelector: {matchLabels: {app: shop}}}], ports: [{port: 80}, {port: 443}]}]}}
    EOF
  read: kubectl get networkpolicy web -o jsonpath='{.spec}'
  mistakes:
    both directions: ['[Ingress]', '[Ingress, Egress]']
    no namespace selector: ['namespaceSelector: {}, ', '']
    two peers: ['{}, podSelector', '{}}, {podSelector']
    two rules: ['], ports', ']}, {ports']
    one port of two: [', {port: 443}', '']

PVC:
  solution: |
    kubectl create -f - <<EOF
    {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: web},
      spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
    EOF
  read: kubectl get pvc web -o jsonpath='{.spec}'
  mistakes:
    another access mode: [Once, Many]
    another class: [manual, fast]
    a decimal unit: [1Gi, 1G]

RBAC:
  task: Allow `get` and `list`.
  solution: |
    kubectl create role reader --verb=get,list --resource=deployments
    kubectl create rolebinding reader --role=reader --serviceaccount=default:web
  read: kubectl auth can-i list deployments --as=system:serviceaccount:default:web
  mistakes:
    a missing verb: [',list', '']
    no binding: kubectl create role mine --verb=get,list --resource=deployments
    another namespace of the subject: ['default:web', 'kube-public:web']

Node:
  solution: |
    kubectl label node node01 disk=ssd
    kubectl cordon node01
  read: kubectl get nodes -o jsonpath='{range .items[*]}{.spec.unschedulable},{end}'
  mistakes:
    no cordon: [cordon, get node]
    two nodes: [cordon node01, cordon node01 controlplane]
    another node: [cordon node01, cordon controlplane]
    a drain of another node: [cordon node01, drain controlplane --ignore-daemonsets --pod-selector=app=none]

leftovers:
  prepare:
    - kubectl create deployment web --image=nginx:1.29
    - sleep 20
  solution: kubectl scale deployment web --replicas=0; kubectl create job once --image=busybox:1.37 -- true; kubectl delete job once; sleep 40
  read: kubectl get pods,jobs -o name
  mistakes:
    a Pod that left its ReplicaSet: [kubectl scale, "kubectl label pods -l app=web app=old --overwrite\nkubectl scale"]

deletion:
  prepare:
    - kubectl create deployment web --image=nginx:1.29 --replicas=0
  solution: kubectl delete deployment web
  read: kubectl get replicasets -o name
  mistakes:
    an orphan: [web, web --cascade=orphan]

released volume:
  solution: |
    echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: web}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv}}}' | kubectl apply -f -
  read: kubectl get pv web -o jsonpath={.metadata.name}{.spec.claimRef.name}
  mistakes:
    a deleted PVC: ['hostPath:', 'claimRef: {namespace: default, name: data, uid: gone}, hostPath:']
    a reserved volume: ['hostPath:', 'claimRef: {namespace: default, name: data}, hostPath:']

maintenance:
  prepare:
    - kubectl cordon node01
  solution: |
    kubectl create configmap web
    kubectl uncordon node01
  read: kubectl get nodes -o jsonpath='{range .items[*]}{.spec.unschedulable},{end}'
  mistakes:
    a node that stays cordoned: [uncordon, get node]

temporary object:
  solution: |
    kubectl create configmap web
    kubectl create configmap draft
    kubectl delete configmap draft
  read: kubectl get configmaps -o name
  mistakes:
    no cleanup: [kubectl delete, kubectl get]

answer:
  solution: printf 'ash tree\nelm\n' > answer.txt
  mistakes:
    a part: echo elm > answer.txt
    another order: printf 'elm\nash tree\n' > answer.txt
    a repetition: ['elm\n', 'elm\nelm\n']
    other spaces: [ash tree, ash   tree]
    many lines: seq 25000 > answer.txt
    one wrong line: [elm, oak]
    a long pipeline after clear: "clear; grep -i -e localhost -e loopback -e allnodes -e allrouters /etc/hosts | sort -r | head -1 | tr -s ' ' | cut -d' ' -f1 | cut -c1-3 > answer.txt"
    no match: grep elm /etc/hosts > answer.txt

answer from a namespace:
  task: Count the ConfigMaps in `kube-system`.
  solution: kubectl get configmaps -n kube-system --no-headers | wc -l > answer.txt
  mistakes:
    no namespace: [-n kube-system, '']
    no namespace in a variable: |
      count=$(kubectl get configmaps --no-headers | wc -l)
      echo $count > answer.txt

table:
  solution: kubectl get namespaces -o custom-columns=NAME:.metadata.name --no-headers > answer.txt
  mistakes:
    a header: [--no-headers, '']

namesakes:
  task: Label the one in `kube-system`.
  prepare: [kubectl create configmap web -n kube-public, kubectl create configmap web -n kube-system]
  solution: kubectl label configmap web -n kube-system tier=front team=sales
  read: kubectl get configmap web -n kube-system -o jsonpath={.metadata.labels}
  mistakes:
    no namespace: [-n kube-system, '']

script for a namespace:
  task: Write a command that lists the ConfigMaps in `kube-system`.
  solution: echo 'kubectl -n kube-system get configmaps' > answer.txt
  mistakes:
    no namespace: ['-n kube-system ', '']

change in a namespace:
  task: Set its `size` in `kube-public` to `3`.
  prepare: [kubectl create configmap web -n kube-public]
  solution: "kubectl patch configmap web -n kube-public -p 'data: {size: \"3\"}'"
  read: kubectl get configmap web -n kube-public -o jsonpath={.data}
  mistakes:
    no namespace in the last command: |
      kubectl patch configmap web -n kube-public -p 'data: {size: "0"}'
      kubectl patch configmap web -p 'data: {size: "3"}'

file:
  solution: |
    ssh node01 'printf "shop {\n  size 3\n}\n" | sudo tee /etc/web.conf'
    ssh node01 sudo chmod 600 /etc/web.conf
  read: ssh node01 'sudo cat /etc/web.conf; stat -c %a /etc/web.conf'
  mistakes:
    another indentation: ['  size', size]
    a missing setting: ['  size 3\n', '']
    a missing brace: ['}\n', '']
    another mode: ['600', '640']

private copy:
  solution: ssh node01 sudo install -m 600 /etc/hostname /etc/web.conf
  read: ssh node01 stat -c %a /etc/web.conf
  mistakes:
    the default mode: [install -m 600, cp]

certificate:
  solution: |
    kubectl create configmap web
    ssh controlplane 'cd /etc/kubernetes/pki; sudo cp ca.crt front-proxy-ca.crt'
  read: ssh controlplane sudo cat /etc/kubernetes/pki/front-proxy-ca.crt
  mistakes:
    no copy: kubectl create configmap web
    another file: [cp ca.crt, cp apiserver.crt]

kernel:
  solution: ssh node01 sudo sysctl -w vm.swappiness=10
  read: ssh node01 'sudo sysctl vm.swappiness; cat /proc/swaps; systemctl is-active kubelet'
  mistakes:
    another value: ['10', '20']
    swap: ssh node01 'sudo sysctl -w vm.swappiness=10; sudo fallocate -l 64M /swap; sudo chmod 600 /swap; sudo mkswap /swap; sudo swapon /swap'
    a stopped unit: ssh node01 sudo systemctl stop kubelet

unit:
  solution: |
    ssh node01 'sudo mkdir -p /etc/systemd/system/kubelet.service.d'
    ssh node01 'printf "[Service]\nEnvironment=KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet//config.yaml\n" | sudo tee /etc/systemd/system/kubelet.service.d/20.conf'
    ssh node01 'sudo systemctl daemon-reload; sudo systemctl restart kubelet'
  read: ssh node01 'ps aux' | grep -c 'kubelet/[/]config'
  mistakes:
    no restart: [sudo systemctl restart kubelet, 'true']
    no reload: [sudo systemctl daemon-reload;, '']
    no file: ssh node01 sudo mkdir -p /etc/systemd/system/kubelet.service.d

stopped unit:
  prepare:
    - ssh node01 systemctl disable --now kubelet
  solution: ssh node01 sudo systemctl enable --now kubelet
  read: ssh node01 systemctl is-active kubelet
  mistakes:
    no start: [--now, '']
    another host: [node01, controlplane]

firewall:
  prepare:
    - ssh node01 iptables -A INPUT -p tcp --dport 23 -j DROP
  solution: kubectl create configmap web
  read: ssh node01 sudo iptables -S INPUT | grep -v KUBE
  mistakes:
    another rule: ssh node01 sudo iptables -I INPUT -p udp --dport 53 -j ACCEPT
    no rules: ssh node01 sudo iptables -F INPUT

kubeconfig:
  solution: kubectl create configmap web
  read: ssh node01 sudo grep client- /etc/kubernetes/kubelet.conf
  mistakes:
    the credentials of the administrator: ssh controlplane sudo cat /etc/kubernetes/admin.conf | ssh node01 sudo tee /etc/kubernetes/kubelet.conf

kustomization:
  solution: |
    ssh node01 "printf 'resources: [a.yaml, b.yaml] # the base\nlabels:\n  - pairs: {tier: front}\nnamePrefix: web-\n' | sudo tee /etc/kustomization.yaml"
  read: ssh node01 grep -c namePrefix /etc/kustomization.yaml
  mistakes:
    a missing field: ['namePrefix: web-\n', '']

package:
  solution: |
    ssh node01 sudo apt-mark unhold kubeadm
    ssh node01 sudo apt-mark hold containerd
    ssh node01 sudo systemctl stop kubelet
  read: ssh node01 'apt-mark showhold; systemctl is-active kubelet'
  mistakes:
    a hold that stays: [unhold kubeadm, showhold]
    no hold: [hold containerd, showhold]
    a running unit: [stop, status]

Helm:
  solution: |
    helm create web
    helm install web ./web --set replicaCount=0,greeting=hello
    helm upgrade web ./web --reuse-values --set replicaCount=0,color=red
  read: helm get values web
  mistakes:
    no earlier values: [--reuse-values, '']

chart:
  solution: |
    helm repo add lab http://charts.lab:8080
    helm install web lab/postcard --version 1.3.2 --set replicaCount=0
  read: helm list | grep -o 'postcard-[0-9.]*'
  mistakes:
    no version: [--version 1.3.2, '']

Helm history:
  prepare:
    - ssh controlplane "helm create web; helm install web ./web --set replicaCount=0"
  solution: helm uninstall web --keep-history
  read: helm list --uninstalled -q
  mistakes:
    no history: [--keep-history, '']

Helm revisions:
  prepare:
    - ssh controlplane "helm create web; helm install web ./web --set replicaCount=0"
  solution: helm rollback web 1
  read: helm history web | grep -c Rollback
  mistakes:
    two rollbacks: helm rollback web 1; helm rollback web 1

one-time task:
  solution: kubectl create configmap web
  read: kubectl get configmap web -o name; kubectl get events --field-selector reason=ScalingReplicaSet -o name
  mistakes:
    a trace that stays: kubectl create deployment other --image=nginx:1.29

Static Pod:
  solution: |
    ssh node01 'sudo mkdir /srv/pods; echo "{kind: Pod, metadata: {name: web}}" | sudo tee /srv/pods/web.yaml'
  read: ssh node01 cat /srv/pods/web.yaml
  mistakes:
    the default directory: [tee /srv/pods, tee /etc/kubernetes/manifests]

Settings:
  prepare:
    - ssh node01 'printf "size 3\nshape round\n" | sudo tee /etc/web.conf'
  solution: ssh node01 'echo "color red" | sudo tee -a /etc/web.conf'
  read: ssh node01 cat /etc/web.conf
  mistakes:
    two other lines: ['echo "color red"', 'printf "tint blue\nshade dark\n"']
