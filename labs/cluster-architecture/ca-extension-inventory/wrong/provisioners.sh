# You listed every provisioner as a CSI driver, and the kubelet version as the runtime version.
#breaks 1, 3
{
  kubectl get node __NODE__ -o jsonpath='runtime=containerd://{.status.nodeInfo.kubeletVersion}{"\n"}'
  echo cni=flannel
  kubectl get storageclasses -o jsonpath='{range .items[*]}csi={.provisioner}{"\n"}{end}'
} > plugins.txt
