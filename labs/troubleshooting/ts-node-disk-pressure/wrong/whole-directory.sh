# You deleted summary.log too, and left the failed Pods.
ssh node01 "sudo rm -r /var/log/batch"
