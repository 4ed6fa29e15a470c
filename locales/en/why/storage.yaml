# Why a PVC is not bound.
terminating: PVC {name} is being deleted, but stays until Pod {pod} no longer uses it.
unused: 'PVC {name} is Pending by design: its StorageClass has the mode WaitForFirstConsumer, and no Pod uses it yet.'
waitsForPod: PVC {name} is bound only after Pod {pod} is scheduled.
requests: PVC {name} is not bound. It requests the class {class}, {size} and {modes}.
requestsNoClass: PVC {name} is not bound. It requests {size} and {modes}, without a class.
closest: The closest PersistentVolume is {volume}, which is {phase}.
offersOnly: PVC {name} requests {wanted}, but PersistentVolume {volume} offers only {offered}.
differs: PVC {name} has the {field} {wanted}, but PersistentVolume {volume} has {offered}.
selector: PVC {name} selects {wanted}, but PersistentVolume {volume} has the labels {offered}.
released: PersistentVolume {volume} still refers to the deleted PVC {other}, so PVC {name} cannot bind to it.
reserved: PersistentVolume {volume} is reserved for PVC {other}, so PVC {name} cannot bind to it.
taken: PersistentVolume {volume} is already bound to PVC {other}, and no other volume fits PVC {name}.
deleted: PersistentVolume {volume} is being deleted, so PVC {name} cannot bind to it.
noNode: The node affinity of PersistentVolume {volume} matches no node on which the Pod can run.
noVolume: No available PersistentVolume fits the PVC.
noVolumeOfClass: No available PersistentVolume has the class {class}.
staticClass: StorageClass {class} has no provisioner, and no PersistentVolume of this class is available.
emptyClass: An empty storageClassName disables dynamic provisioning, and no PersistentVolume without a class is available.
noDefault: PVC {name} names no StorageClass, and the cluster has no default one.
newVolume: a new PersistentVolume
provisioner: StorageClass {class} leaves the volume to the provisioner {provisioner}.
noProvisioner: StorageClass {class} names the provisioner {provisioner}, which is not installed.
refused: 'The provisioner {provisioner} refuses the PVC: {message}.'
volumeInUse: "PersistentVolume {name} is being deleted, but stays as long as PVC {claim} is bound to it."
reclaimFailed: 'PersistentVolume {name} was released, and its reclaim policy has failed: {message}. Delete the volume and its data yourself, and use the policy Retain for such a volume.'
missingFile: 'The server looks for {path} in the volume {volume}, which has no such file.'
fileOnHost: 'The file {file} exists on {other}.'
otherNode: 'The volume {volume} is a directory of the node {node}, where Pod {pod} runs, but {file} is on {other}. Hosts do not share their files.'
noIndex: 'The volume {volume} lacks the index file {path}, and nginx returns 403 for a directory without one. A volume hides the files of the image at its mount path.'
bypassesScheduler: Pod {pod} sets nodeName, which bypasses the scheduler. With WaitForFirstConsumer, only the scheduler starts the binding of PVC {name}. Use a nodeSelector instead.
