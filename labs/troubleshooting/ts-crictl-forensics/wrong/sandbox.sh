# You wrote the ID of the Pod's sandbox instead of the container.
#breaks 1
ssh __NODE__ 'id=$(sudo crictl pods -q --label probe=tide); echo "$id io.containerd.runc.v2" > /opt/report/container.txt'
ssh __NODE__ 'sudo crictl logs $(sudo crictl ps -q --label io.kubernetes.pod.name=gauge) > /opt/report/container.log 2>&1'
