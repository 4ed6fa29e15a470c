kubectl create -f cache.yaml
kubectl apply -f named.yaml -f web.yaml -f box.yaml
kubectl rollout status deployment/web
kubectl create service clusterip web --tcp=80:80 -o yaml --dry-run=client | sed 's/name: 80-80/name: http/' | kubectl create -f -
kubectl set env deployment/web daemonset/agent STAGE=test
kubectl create job report --image=busybox -- echo done
kubectl create configmap settings --from-literal=colour=blue --from-literal=size=small
kubectl create secret generic login --from-literal=user=anna
kubectl create serviceaccount builder
kubectl create role reader --verb=get,list --resource=pods
kubectl create rolebinding readers --role=reader --user=anna
kubectl create clusterrolebinding auditors --clusterrole=view --user=anna
kubectl create rolebinding builder-view --clusterrole=view --serviceaccount=default:builder -n dev
kubectl taint node node02 disk=slow:NoSchedule
openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=shop.example.com -days 30
openssl req -new -key tls.key -subj /CN=anna -out anna.csr
printf 'apiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\nmetadata: {name: anna}\nspec: {request: %s, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}\n' $(base64 -w0 anna.csr) | kubectl create -f -
kubectl config set-cluster old --server=https://10.0.0.9:6443
kubectl config set-credentials old --username=old --password=old
kubectl config set-context old --cluster=old --user=old --namespace=dev
kubectl run pod --image=nginx --dry-run=client -o yaml > pod.yaml
kubectl create role fixer --verb=get --resource=pods -n dev --dry-run=client -o yaml > access.yaml
mkdir -p conf .docker manifests site
echo hello > conf/index.html; echo lost > conf/404.html
echo COLOUR=blue > app.env; echo SIZE=small > more.env
echo '{"auths": {"registry.example.com": {"auth": "YTpi"}}}' > .docker/config.json
cp web.yaml manifests; cp web.yaml site
printf 'resources: [web.yaml]\n' > site/kustomization.yaml
printf 'apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\n' > kuberc.yaml
kubectl kuberc set --section=defaults --command=delete --option=wait=true
sudo mkdir -p /usr/local/bin; printf '#!/bin/sh\necho hello\n' | sudo tee /usr/local/bin/kubectl-hello; sudo chmod +x /usr/local/bin/kubectl-hello
sleep 300
