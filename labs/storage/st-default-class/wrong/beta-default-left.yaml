description: The beta annotation makes slowdisk a second default class.
after: kubectl annotate storageclass slowdisk storageclass.beta.kubernetes.io/is-default-class=true
