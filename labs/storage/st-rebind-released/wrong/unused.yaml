description: You bound the PVC but did not mount it.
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
