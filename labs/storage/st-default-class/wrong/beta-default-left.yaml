description: The beta annotation makes slowdisk a second default class.
breaks: [2]
after: kubectl annotate storageclass slowdisk storageclass.beta.kubernetes.io/is-default-class=true
