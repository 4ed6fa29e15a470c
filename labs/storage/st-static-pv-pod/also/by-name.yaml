description: Uses volumeName, a fully qualified image name and a different command.
replace:
  - from: "storage: __SIZE__"
    to: |-
      storage: __SIZE__
        volumeName: __VOLUME__
  - from: busybox:1.37
    to: docker.io/library/busybox:1.37
  - from: sh -c 'echo __WORD__ > __MOUNT__/first.txt; sleep 1d'
    to: /bin/sh -c 'cd __MOUNT__ && printf "__WORD__\n" | tee first.txt && tail -f /dev/null'
