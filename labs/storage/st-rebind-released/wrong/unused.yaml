description: You bound the PVC but did not mount it.
breaks: [2]
replace:
  - from: |
      cat >> deploy.yaml <<'EOF'
                volumeMounts:
                  - name: disk
                    mountPath: /var/ledger
            volumes:
              - name: disk
                persistentVolumeClaim:
                  claimName: __CLAIM__
      EOF
    to: ""
