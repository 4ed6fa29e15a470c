# stderr is not redirected to the file.
#breaks 2
ssh __NODE__ 'id=$(sudo crictl ps -q --label io.kubernetes.pod.name=gauge); echo "$id io.containerd.runc.v2" > /opt/report/container.txt; sudo crictl logs $id > /opt/report/container.log'
