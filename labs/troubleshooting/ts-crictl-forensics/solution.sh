# Find the Pod and its node
kubectl get pods -A -l probe=tide -o wide
#> (NAME|NODE) +(?:READY|NOMINATED)

# Find its container on the node
# Two containers are named `gauge`. The POD column shows which one belongs to the Pod `gauge`.
ssh __NODE__ sudo crictl ps --name gauge
#> (NAME|POD) +(?:ATTEMPT|NAMESPACE)
id=$(ssh __NODE__ sudo crictl ps -q --label io.kubernetes.pod.name=gauge | cut -c1-13)
ssh __NODE__ "sudo crictl inspect $id | grep runtimeType"

# Write the ID and the runtime type
ssh __NODE__ "echo $id io.containerd.runc.v2 > /opt/report/container.txt"

# Save the log
# `crictl logs` keeps the container's two streams separate, so redirect stderr too.
ssh __NODE__ "sudo crictl logs $id > /opt/report/container.log 2>&1"

# Verify both files
# The ID must be the one in the column CONTAINER, not POD ID. The file must have every line that `crictl logs` prints.
ssh __NODE__ cat /opt/report/container.txt
ssh __NODE__ sudo crictl ps --name gauge
#> (POD ID) +(POD)
ssh __NODE__ "sudo crictl logs $id 2>&1 | wc -l"
ssh __NODE__ wc -l /opt/report/container.log
