# Natural mistakes in the built-in tasks, for routes.proof.ts.

an empty API group:
  lab: ca-rbac-subresources
  values: {space: turbine, account: night-shift}
  script: |
    kubectl -n turbine patch role night-shift --type=json -p '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["deployments/scale"],"verbs":["patch"]}},{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["pods/log"],"verbs":["get"]}},{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["pods/exec"],"verbs":["create"]}}]'

a certificate that is not embedded:
  lab: ca-csr-new-admin
  values: {space: quarry, request: new-mason, days: 14, kind: configmaps}
  script: |
    echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: new-mason}, spec: {request: $(base64 -w0 ines.csr), signerName: kubernetes.io/kube-apiserver-client, expirationSeconds: 1209600, usages: [client auth]}}" | sed '1i ---' > csr.yaml
    kubectl apply -f csr.yaml
    kubectl certificate approve new-mason
    kubectl get csr new-mason -o jsonpath='{.status.certificate}' | base64 -d > ines.crt
    kubectl get cm kube-root-ca.crt -o jsonpath='{.data.ca\.crt}' > ca.crt
    kubectl config --kubeconfig ines.conf set-cluster c --server https://172.30.1.2:6443 --certificate-authority ca.crt --embed-certs
    kubectl config --kubeconfig ines.conf set-credentials ines --client-certificate ines.crt --client-key ines.key
    kubectl config --kubeconfig ines.conf set-context ines --cluster c --user ines
    kubectl config --kubeconfig ines.conf use-context ines
    kubectl create clusterrole cm-edit --verb get,list,watch,create,update,patch,delete --resource cm
    kubectl -n quarry create rolebinding cm-edit --clusterrole cm-edit --user ines

two extra verbs:
  lab: ca-rbac-custom-resources
  values: {account: cataloger, role: index-manager, search: query, store: texts}
  script: |
    kubectl -n folio create role index-manager --verb get,list,create,delete --resource indices.query.folio.example,corpora
    kubectl -n folio create rolebinding index-manager --role index-manager --serviceaccount folio:cataloger

a wrong key next to a hidden fault:
  lab: ts-kube-dns-no-endpoints
  values: {ns: pottery, label: coredns}
  script: |
    kubectl -n kube-system patch svc kube-dns -p '{"spec":{"selector":{"app":"kube-dns"}}}'
    kubectl -n kube-system scale deploy coredns --replicas 2

a join without --control-plane:
  lab: ca-etcd-member-replace
  values: {node: controlplane2}
  script: |
    ssh controlplane 'sudo etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key member remove cccea17a76e77284'
    kubectl delete node controlplane2
    J=$(ssh -n controlplane sudo kubeadm token create --print-join-command)
    ssh -n controlplane2 sudo $J

an answer without standard error:
  lab: ts-apiserver-bad-plugin
  values: {wrong: NodeRestrictor}
  script: |
    ssh controlplane 'sudo mkdir -p /opt/report'
    ssh controlplane 'sudo crictl logs $(sudo crictl ps -a -q --name kube-apiserver|head -1) | sudo tee /opt/report/apiserver-error.txt'
    ssh controlplane 'sudo sed -i s/NodeRestrictor/NodeRestriction/ /etc/kubernetes/manifests/kube-apiserver.yaml'

a removed finalizer:
  lab: ts-stuck-terminating
  values: {old: spring-fair, booth: ring-toss, user: report-b, other: report-a}
  script: |
    kubectl -n spring-fair patch $(kubectl -n spring-fair get booths -o name) --type merge -p '{"metadata":{"finalizers":null}}'
    kubectl -n fair patch pvc ticket-scans -p '{"metadata":{"finalizers":null}}'

the same wrong request in two containers:
  lab: wl-requests-share-node
  values: {ns: printshop, app: signature, replicas: 3}
  script: |
    kubectl -n printshop scale deploy signature --replicas 0
    kubectl -n printshop patch deploy signature -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"typeset","resources":{"requests":{"cpu":"500m","memory":"1000Mi"}}}],"containers":[{"name":"press","resources":{"requests":{"cpu":"500m","memory":"1000Mi"}}}]}}}}'
    kubectl -n printshop scale deploy signature --replicas 3

Events of another Pod:
  lab: ts-pod-restart-events
  values: {ns: weather, agent: barometer, first: node01, second: node02}
  script: |
    kubectl -n weather delete po --field-selector spec.nodeName=node01
    sleep 15
    kubectl -n weather get events | grep pod/ | grep -v $(kubectl -n weather get po -o name --field-selector spec.nodeName=node02) > pod-deleted.log
    ssh node02 'sudo crictl stop $(sudo crictl ps | grep barometer | cut -c1-13)'
    ssh node02 'sleep 30'
    kubectl -n weather get events > container-stopped.log

a subject in the wrong namespace:
  lab: ca-operator-install
  values: {seal: shamir}
  script: |
    kubectl apply -f operator
    kubectl create clusterrole keeper-sts --verb get,list,watch,create,update,patch --resource statefulsets
    kubectl create clusterrolebinding keeper-sts --clusterrole keeper-sts --serviceaccount strongroom:keeper
    sed -i 's/members: 1/members: 3\n  seal: shamir/' demo.yaml
    kubectl apply -f demo.yaml
    sleep 20

one toleration of two:
  lab: wl-daemonset-everywhere
  values: {ns: rampart, app: watchman, duty: patrol, cpu: 20m, part: fan}
  script: |
    kubectl apply -f - <<EOF
    ---
    {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: watchman, namespace: rampart},
      spec: {selector: {matchLabels: {duty: patrol}},
      template: {metadata: {labels: {duty: patrol}},
      spec: {tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}],
      containers: [{name: lantern, image: "busybox:1.37", command: [sleep, 1d], resources: {requests: {cpu: 20m, memory: 32Mi}}}]}}}}
    EOF

a toleration with the wrong effect:
  lab: wl-daemonset-everywhere
  values: {ns: rampart, app: watchman, duty: patrol, cpu: 20m, part: fan}
  script: |
    kubectl apply -f - <<EOF
    ---
    {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: watchman, namespace: rampart},
      spec: {selector: {matchLabels: {duty: patrol}},
      template: {metadata: {labels: {duty: patrol}},
      spec: {tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}, {key: fan, value: broken, effect: NoSchedule}],
      containers: [{name: lantern, image: "busybox:1.37", command: [sleep, 1d], resources: {requests: {cpu: 20m, memory: 32Mi}}}]}}}}
    EOF

a toleration with the wrong value:
  lab: wl-daemonset-everywhere
  values: {ns: rampart, app: watchman, duty: patrol, cpu: 20m, part: fan}
  script: |
    kubectl apply -f - <<EOF
    ---
    {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: watchman, namespace: rampart},
      spec: {selector: {matchLabels: {duty: patrol}},
      template: {metadata: {labels: {duty: patrol}},
      spec: {tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}, {key: fan, value: faulty}],
      containers: [{name: lantern, image: "busybox:1.37", command: [sleep, 1d], resources: {requests: {cpu: 20m, memory: 32Mi}}}]}}}}
    EOF

a PVC with the default class:
  lab: st-static-pv-pod
  values: {space: silo, volume: oats, claim: sack-claim, size: 600Mi, mount: /data, word: weighed}
  script: |
    kubectl apply -f - <<EOF
    ---
    {apiVersion: v1, kind: PersistentVolume, metadata: {name: oats},
      spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/oats}}}
    EOF
    kubectl apply -f - <<EOF
    ---
    {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: sack-claim, namespace: silo},
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 600Mi}}}}
    EOF
    kubectl apply -f - <<EOF
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: miller, namespace: silo},
      spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: sack-claim}}],
      containers: [{name: c, image: "busybox:1.37", command: [sh, -c, "echo weighed > /data/first.txt; sleep 3600"], volumeMounts: [{name: v, mountPath: /data}]}]}}
    EOF

providers in the wrong order:
  lab: ca-encrypt-secrets
  values: {provider: secretbox, key: vintage}
  script: |
    ssh controlplane 'sudo mkdir -p /etc/kubernetes/encryption'
    ssh controlplane 'printf "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n- resources: [secrets]\n  providers:\n  - identity: {}\n  - secretbox:\n      keys:\n      - name: vintage\n        secret: %s\n" $(head -c 32 /dev/urandom | base64) | sudo tee /etc/kubernetes/encryption/config.yaml'
    ssh controlplane 'sudo sed -i -e "s#^    - kube-apiserver#&\n    - --encryption-provider-config=/etc/kubernetes/encryption/config.yaml#" -e "s#^    volumeMounts:#&\n    - {name: enc, mountPath: /etc/kubernetes/encryption}#" -e "s#^  volumes:#&\n  - {name: enc, hostPath: {path: /etc/kubernetes/encryption}}#" /etc/kubernetes/manifests/kube-apiserver.yaml'
    ssh controlplane 'sleep 90'
    ssh controlplane 'kubectl -n vineyard get secret -o json | kubectl replace -f -'

a lost Helm history:
  lab: gen-packaging-2-23514
  script: |
    helm uninstall ledger -n quartz

a wrong unit:
  lab: gen-scheduling-2-16105
  script: |
    kubectl -n ember set resources deploy inventory --requests cpu=0.1,memory=128M --limits memory=256M

a deleted volume:
  lab: gen-storage-2-18943
  script: |
    C=$(kubectl -n fjord get deploy payments -o jsonpath='{..claimName}'); V=$(kubectl -n fjord get pvc $C -o jsonpath='{.spec.volumeName}')
    kubectl -n fjord delete deploy payments
    kubectl -n fjord delete pvc $C
    sleep 20
    kubectl patch pv $V -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'

an answer from the wrong column:
  lab: gen-queries-2-12530
  script: |
    kubectl top po -A -l team=data --sort-by memory --no-headers | head -1 | awk '{print $1}' > memory.txt

an init instead of a join:
  lab: ca-ha-join-control-plane
  script: separate-cluster.sh

an init with another Pod CIDR:
  lab: ca-kubeadm-init
  script: default-networks.sh

the wrong draft:
  lab: sn-netpol-choose-file
  script: allow-all.sh

a headless Service:
  lab: sn-clusterip-endpoints-file
  script: headless.sh

a Job from an earlier template:
  lab: wl-cronjob-controls
  script: before-the-limits.sh

a rollback to another revision:
  lab: wl-rollout-undo-revision
  script: one-step.sh

a change of the default ServiceAccount:
  lab: wl-image-pull-secret
  script: default-account.sh

a resized volume of another class:
  lab: st-class-retain-existing
  script: other-volume-modified.sh

a violation by an uninstall:
  lab: ca-helm-find-remove
  script: cleaned-up.sh

a violation without a repair:
  lab: sn-clusterip-endpoints-file
  script: gate-removed.sh

the certificate of another user:
  lab: ca-kubeconfig-inspect
  script: |
    kubectl --kubeconfig vineyard.conf config get-contexts -o name > contexts.txt
    kubectl --kubeconfig vineyard.conf config current-context > current.txt
    kubectl --kubeconfig vineyard.conf config view --raw -o jsonpath='{.users[0].user.client-certificate-data}' | base64 -d > user.crt
    openssl x509 -in user.crt -noout -subject -nameopt multiline | awk '/commonName/{print $3}' > username.txt

one wrong line of a file that several commands wrote:
  lab: ca-csr-new-admin
  script: |
    cat > csr.yaml <<'E'
    {apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: new-mason}, spec: {request: REQ, signerName: kubernetes.io/kube-apiserver-client, expirationSeconds: 1209600, usages: [client auth]}}
    E
    sed -i "s|REQ|$(base64 -w0 ines.csr)|" csr.yaml
    kubectl apply -f csr.yaml
    kubectl certificate approve new-mason
    sleep 60
    kubectl get csr new-mason -o jsonpath='{.status.certificate}' | base64 -d > ines.crt
    kubectl get cm kube-root-ca.crt -o jsonpath='{.data.ca\.crt}' > ca.crt
    kubectl --kubeconfig ines.conf config set-cluster kubernetes --server https://172.30.1.2:6443 --certificate-authority ca.crt --embed-certs
    kubectl --kubeconfig ines.conf config set-credentials ines --client-certificate ines.crt --client-key ines.key
    kubectl --kubeconfig ines.conf config set-context ines --cluster kubernetes --user ines
    kubectl --kubeconfig ines.conf config use-context ines
    kubectl -n quarry create role cm --verb get,list,watch,create,update,patch,delete --resource configmaps
    kubectl -n quarry create rolebinding cm --role cm --user ines

a lost log line:
  lab: ts-apiserver-bad-plugin
  script: |
    ssh controlplane 'sudo mkdir -p /opt/report; sudo crictl logs $(sudo crictl ps -a -q --name kube-apiserver | head -1) | grep unknown | sudo tee /opt/report/apiserver-error.txt'
    ssh controlplane 'sudo sed -i s/NodeRestrictor/NodeRestriction/ /etc/kubernetes/manifests/kube-apiserver.yaml'

a certificate with the wrong name:
  lab: ts-kubelet-cert-expired
  script: |
    ssh controlplane 'sudo kubeadm kubeconfig user --org system:nodes --client-name node02' > kubelet.conf
    ssh node02 'sudo tee /etc/kubernetes/kubelet.conf >/dev/null' < kubelet.conf
    ssh node02 'sudo sh -c "rm /var/lib/kubelet/pki/kubelet-client*"; sudo systemctl restart kubelet'

a split peer whose second half is harmless:
  lab: ts-egress-policy-dns
  script: |
    kubectl apply -f - <<'E'
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: dns, namespace: foundry}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}, {podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}]}}
    E

a reference to another listener name:
  lab: sn-ingress-to-gateway
  script: |
    kubectl apply -f - <<'E'
    {apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: parcel-gw, namespace: post}, spec: {gatewayClassName: edge, listeners: [{name: secure, port: 443, protocol: HTTPS, hostname: post.lab, tls: {certificateRefs: [{name: post-tls}]}}]}}
    E
    kubectl apply -f - <<'E'
    {apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: parcel-route, namespace: post}, spec: {parentRefs: [{name: parcel-gw, sectionName: https}], hostnames: [post.lab], rules: [{matches: [{path: {value: /parcels}}], backendRefs: [{name: parcels, port: 8080}]}, {matches: [{path: {value: /letters}}], backendRefs: [{name: letters, port: 8080}]}]}}
    E
    kubectl -n post delete ing parcel

a manifest that was not moved back:
  lab: wl-manual-scheduling
  script: |
    ssh controlplane 'sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/'
    sleep 60
    kubectl -n fire-drill run pinned --image nginx:1.29
    kubectl create -f - <<'E'
    {apiVersion: v1, kind: Binding, metadata: {name: pinned, namespace: fire-drill}, target: {kind: Node, name: node02}}
    E
    sleep 60
    ssh controlplane 'sudo mv /root/kube-scheduler.yaml /etc/kubernetes/'
    kubectl -n fire-drill run scheduled --image nginx:1.29

a Service name that another object prescribes:
  lab: gen-services-2-3713
  script: |
    kubectl -n prairie create service clusterip accounts --clusterip None --tcp 8000

a snapshot without certificates:
  lab: ca-etcd-snapshot-save
  values: {name: friday}
  script: |
    ssh controlplane 'sudo etcdctl --command-timeout=5s snapshot save /srv/backup/friday.db; ls /srv/backup'

a package that is not installed:
  lab: ca-cri-shim-package
  script: ssh n2 sudo modprobe br_netfilter

a unit that is not enabled:
  lab: ca-cri-shim-package
  script: started-not-enabled.sh

an upgrade that has only begun:
  lab: ca-upgrade-worker
  values: {node: node01}
  script: ssh node01 sudo apt-mark unhold kubeadm

a recreated Pod that the task protects:
  lab: wl-resize-in-place
  script: replaced.sh

a changed Pod that may be recreated:
  lab: ts-egress-policy-dns
  script: host-alias.sh

a rollback without the upgrade:
  lab: ca-helm-upgrade-rollback
  script: helm rollback postcard 2 -n mailroom

an upgrade without the earlier values:
  lab: ca-helm-upgrade-rollback
  script: |
    helm rollback postcard 2 -n mailroom --wait
    helm repo add post http://charts.lab:8080
    helm upgrade postcard post/postcard --version 1.4.0 -n mailroom --set replicaCount=3

a free volume name next to a recreated Secret:
  lab: gen-workloads-3-77041
  script: |
    kubectl -n delta create secret generic invoices-auth --from-literal=PASSWORD=elm-82 --from-literal=USERNAME=oak
    kubectl -n delta patch secret invoices-auth -p '{"immutable":true}'
    kubectl -n delta patch deploy invoices -p '{"spec":{"template":{"spec":{"volumes":[{"name":"foo","secret":{"secretName":"invoices-auth"}}],"containers":[{"name":"invoices","envFrom":[{"secretRef":{"name":"invoices-auth"}}],"volumeMounts":[{"name":"foo","mountPath":"/etc/invoices","readOnly":true}]}]}}}}'
    sleep 45
    kubectl -n delta delete secret invoices-auth
    kubectl -n delta create secret generic invoices-auth --from-literal=PASSWORD=elm-28 --from-literal=USERNAME=oak
    kubectl -n delta patch secret invoices-auth -p '{"immutable":true}'

a user instead of a ServiceAccount:
  lab: ca-rbac-sa-deployer
  values: { space: drydock, account: hoist-bot, role: deployer }
  script: |
    kubectl create sa hoist-bot -n drydock
    kubectl create clusterrole deployer --verb=create --resource=deploy,sts,ds
    kubectl create rolebinding hoist-bot -n drydock --clusterrole=deployer --user=hoist-bot

a static Pod on the wrong node:
  lab: ca-static-pod-worker
  values: { node: node01, image: 'nginx:1.29' }
  script: |
    ssh controlplane 'kubectl run beacon --image=nginx:1.29 --port=80 --dry-run=client -o yaml | sudo tee /etc/kubernetes/manifests/my.yaml'

a backup that resembles the export of the solution:
  lab: wl-tls-config-immutable
  values: {ns: keep, app: drawbridge, conf: gate-conf}
  script: |
    kubectl get configmap gate-conf -n keep -o yaml > backup.yaml
    kubectl rollout restart deployment drawbridge -n keep
    kubectl create configmap notes

a backup among the static Pod manifests:
  lab: ts-etcd-cert-path
  script: |
    ssh controlplane "sudo sed -i.bak -E 's#( --key-file=).*#\1/etc/kubernetes/pki/etcd/server.key#; s#( --trusted-ca-file=).*#\1/etc/kubernetes/pki/etcd/ca.crt#' /etc/kubernetes/manifests/etcd.yaml"

lost values of a Helm release:
  lab: gen-packaging-2-33426
  script: |
    helm repo add lab http://charts.lab:8080
    helm upgrade search lab/kiosk -n juniper --version 0.9.1 --set podLabels.team=security

repeated names with an accepted prefix:
  lab: gen-queries-2-27242
  script: |
    echo "kubectl get events -n cobalt --field-selector type=Warning" > events.sh
    { kubectl -n cobalt get ev --field-selector reason=FailedScheduling --no-headers | awk '{print $4}'; echo pod/portal; } > pods.txt

a wrong line in an answer on the task's host:
  lab: ca-cluster-facts
  script: header-counted.sh

a deadline in the Pod spec:
  lab: wl-cronjob-controls
  values: {job: bell, ns: tower, every: 10, kept: 2, deadline: 40, retries: 1}
  script: |
    kubectl apply -f - <<EOF
    kind: CronJob
    apiVersion: batch/v1
    metadata: {name: bell, namespace: tower}
    spec:
      {schedule: '*/10 * * * *', concurrencyPolicy: Forbid, successfulJobsHistoryLimit: 2, jobTemplate: {spec: {backoffLimit: 1,
       template: {spec: {activeDeadlineSeconds: 40, restartPolicy: Never,
       containers: [{name: ringer, image: 'busybox:1.37', command: [sh, -c, date; echo ding]}]}}}}}
    EOF
    kubectl create job bell-now -n tower --from=cronjob/bell

a wrong topology key next to a valid selector:
  lab: wl-affinity-rules
  script: |
    kubectl patch deployment previewer -n studio -p 'spec: {template: {spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchExpressions: [{key: app, operator: In, values: [frame-cache]}]}}]}}}}}'

a volume that was provisioned before its class was corrected:
  lab: ca-csi-driver-install
  values: {kind: gold}
  script: |
    kubectl apply -f csi
    printf 'apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: vault-fast}\nprovisioner: vault.csi.example.com\nparameters: {kind: gold}\n' > sc.yaml
    kubectl apply -f sc.yaml
    sleep 60
    echo 'reclaimPolicy: Retain' >> sc.yaml
    kubectl replace --force -f sc.yaml

a window under the wrong scaling rule:
  lab: gen-workloads-2-857974
  script: |
    kubectl autoscale deployment inventory -n mesa --min=2 --max=6 --cpu=75%
    kubectl patch hpa inventory -n mesa -p '{"spec":{"behavior":{"scaleUp":{"stabilizationWindowSeconds":120}}}}'

wrong lines before the last append:
  lab: ts-kubelet-cert-inspect
  script: |
    echo client-issuer= > kubelet-certs.txt
    echo client-usage= >> kubelet-certs.txt
    echo server-issuer= >> kubelet-certs.txt
    echo server-usage=TLS Web Server Authentication >> kubelet-certs.txt

a new ConfigMap that is corrected without a restart:
  lab: gen-workloads-2-231
  script: |
    kubectl -n comet create cm profiles-config --from-file=THEME=value.txt --from-literal=REGION=wilow
    name=$(kubectl -n comet get deploy profiles -o jsonpath={..containers[0].name})
    kubectl -n comet patch deploy profiles -p "spec: {template: {spec: {volumes: [{name: c, configMap: {name: profiles-config}}], containers: [{name: $name, envFrom: [{configMapRef: {name: profiles-config}}], volumeMounts: [{name: c, mountPath: /etc/profiles, readOnly: true}]}]}}}"
    kubectl -n comet rollout status deploy profiles
    kubectl -n comet patch cm profiles-config -p 'data: {REGION: willow}'

two Roles with names of the user's choice, bound to a user instead of the ServiceAccount:
  lab: gen-rbac-2-644
  script: |
    kubectl -n indigo create sa collector
    kubectl -n indigo create role a --verb=create,delete --resource=svc
    kubectl -n indigo create role b --verb=get,patch --resource=secret --resource-name=ledger
    kubectl -n indigo create rolebinding a --role a --user collector
    kubectl -n indigo create rolebinding b --role b --user collector

valid requests of the user's choice that the init container lacks:
  lab: wl-requests-share-node
  values: {ns: bindery, app: folio, replicas: 3}
  script: |
    kubectl -n bindery scale deploy folio --replicas=0
    kubectl -n bindery set resources deploy folio -c press --requests=cpu=420m,memory=920Mi
    kubectl -n bindery scale deploy folio --replicas=3

a forgotten sudo in a command substitution:
  lab: ts-kubelet-cert-inspect
  values: {node: node01}
  script: |
    ssh node01 'echo client-issuer=$(openssl x509 -noout -issuer -in /var/lib/kubelet/pki/kubelet-client-current.pem) > kubelet-certs.txt'
    ssh node01 'echo client-usage=TLS Web Client Authentication >> kubelet-certs.txt'
    ssh node01 'echo server-issuer=$(sudo openssl x509 -noout -issuer -in /var/lib/kubelet/pki/kubelet.crt) >> kubelet-certs.txt'
    ssh node01 'echo server-usage=TLS Web Server Authentication >> kubelet-certs.txt'

a missing verb in one of two Roles:
  lab: gen-rbac-2-644
  script: |
    kubectl -n indigo create sa collector
    kubectl -n indigo set sa deploy tickets collector
    kubectl -n indigo create role a --verb=create --resource=svc
    kubectl -n indigo create role b --verb=get,patch --resource=secret --resource-name=ledger
    kubectl -n indigo create rolebinding a --role a --serviceaccount indigo:collector
    kubectl -n indigo create rolebinding b --role b --serviceaccount indigo:collector

two bindings to the same one of two Roles:
  lab: gen-rbac-2-644
  script: |
    kubectl -n indigo create sa collector
    kubectl -n indigo set sa deploy tickets collector
    kubectl -n indigo create role a --verb=create,delete --resource=svc
    kubectl -n indigo create role b --verb=get,patch --resource=secret --resource-name=ledger
    kubectl -n indigo create rolebinding a --role a --serviceaccount indigo:collector
    kubectl -n indigo create rolebinding b --role a --serviceaccount indigo:collector

a wrong value that passes through a pipeline:
  lab: ca-helm-render-copy
  script: relabeled.sh

a wrong name that only a later part of a check reads:
  lab: sn-gateway-basic
  script: route-name.sh

a missing manifest that is too large to narrow down:
  lab: gen-cluster-1-153325
  script: ssh n1 kubectl create service nodeport bookings --tcp=80

a rolling restart that is not enough:
  lab: wl-tls-config-immutable
  script: rolling-restart.sh

a rejected manifest that lacks one field:
  lab: gen-workloads-2-54269
  script: |
    cat > job.yaml <<'EOF'
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: orders
      namespace: garnet
    spec:
      completions: 4
      parallelism: 2
      backoffLimit: 2
      activeDeadlineSeconds: 120
      template:
        spec:
          containers:
          - name: orders
            image: busybox:1.36
            command: ["sleep", "6"]
    EOF
    kubectl apply -f job.yaml
    kubectl get jobs -n garnet

a dash that splits a rule with several paths:
  lab: sn-ingress-paths
  script: |
    cat > ing.yaml <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: bar-menu
      namespace: bar
    spec:
      ingressClassName: rim
      rules:
      - host: menu.example
      - http:
          paths:
          - path: /tea
            pathType: Prefix
            backend:
              service:
                name: tea
                port:
                  number: 8090
          - path: /coffee
            pathType: Prefix
            backend:
              service:
                name: coffee
                port:
                  number: 9091
    EOF
    kubectl apply -f ing.yaml

a volume that a PVC in another namespace holds:
  lab: gen-storage-2-75670
  script: |
    kubectl patch pv pv-pine -p '{"spec":{"claimRef":null}}'
    cat > pvc.yaml <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: billing-data
    spec:
      storageClassName: manual
      volumeName: pv-pine
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 4Gi
    EOF
    kubectl apply -f pvc.yaml
    kubectl patch deploy billing -n nebula -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"billing-data"}}],"containers":[{"name":"billing","volumeMounts":[{"name":"data","mountPath":"/data"}]}]}}}}'
    sleep 30

repeated flags that kubectl merges into one rule:
  lab: gen-rbac-2-521791
  script: |
    kubectl create role emil-role -n mesa --verb=get,update,patch --resource=pods --verb=get,update --resource=secrets --resource-name=search
    kubectl create rolebinding emil-binding -n mesa --role emil-role --user emil

an overwritten request that needs no scaling to zero:
  lab: wl-hpa-unknown
  script: |
    kubectl patch hpa ticker -n bourse -p '{"spec":{"scaleTargetRef":{"name":"ticker"}}}'
    kubectl set resources deploy ticker -n bourse --requests=cpu=60m
    sleep 90

a variable from before the correction of its ConfigMap:
  lab: wl-config-env-and-files
  script: |
    kubectl -n patisserie create cm oven --from-file=oven.properties --from-literal=fan=ful; kubectl -n patisserie create secret generic pantry --from-file=password=pantry.pass
    kubectl -n patisserie patch deploy baker -p '{"spec":{"template":{"spec":{"volumes":[{"name":"my-config","configMap":{"name":"oven"}},{"name":"my-secret","secret":{"secretName":"pantry","defaultMode":288}}],"containers":[{"name":"baker","env":[{"name":"FAN","valueFrom":{"configMapKeyRef":{"name":"oven","key":"fan"}}}],"volumeMounts":[{"name":"my-config","mountPath":"/etc/oven","readOnly":true},{"name":"my-secret","mountPath":"/etc/pantry","readOnly":true}]}]}}}}'
    sleep 45
    kubectl -n patisserie patch cm oven -p '{"data":{"fan":"full"}}'

a wrong version of a chart:
  lab: gen-packaging-2-442542
  script: install-latest.sh

an upgrade without the restart and the holds:
  lab: ca-upgrade-control-plane
  script: |
    ssh controlplane sudo sed -i s/1.36/1.37/ /etc/apt/sources.list.d/kubernetes.list
    ssh controlplane 'sudo apt-get update; sudo apt-mark unhold kubeadm kubelet kubectl'
    ssh controlplane "sudo apt-get install -y kubeadm='1.37.2-*'; sudo apt-mark hold kubeadm; sudo kubeadm upgrade apply -y v1.37.2"
    kubectl drain controlplane --ignore-daemonsets --delete-emptydir-data
    ssh controlplane "sudo apt-get install -y kubectl='1.37.2-*' kubelet='1.37.2-*'"
    kubectl uncordon controlplane
