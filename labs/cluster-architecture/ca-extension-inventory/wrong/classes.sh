# You listed StorageClasses instead of CSI drivers.
#breaks 3
{
  kubectl get node __NODE__ -o jsonpath='runtime={.status.nodeInfo.containerRuntimeVersion}{"\n"}'
  echo cni=flannel
  kubectl get storageclasses -o jsonpath='{range .items[*]}csi={.metadata.name}{"\n"}{end}'
} > plugins.txt
