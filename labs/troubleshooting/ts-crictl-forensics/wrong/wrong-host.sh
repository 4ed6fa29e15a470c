# The files are written on the wrong host.
#breaks 1, 2
ssh __NODE__ 'sudo crictl logs $(sudo crictl ps -q --label io.kubernetes.pod.name=gauge)' > /tmp/container.log 2>&1
id=$(kubectl get pod gauge -n harbour -o jsonpath='{.status.containerStatuses[0].containerID}' | cut -d/ -f3)
echo $id io.containerd.runc.v2 > /tmp/container.txt
