description: You mounted the volume only in the new container.
breaks: [2]
replace:
  - from: |-
      - name: gauge
                volumeMounts:
                  - name: logs
                    mountPath: /var/log/gauge
    to: "- name: gauge"
