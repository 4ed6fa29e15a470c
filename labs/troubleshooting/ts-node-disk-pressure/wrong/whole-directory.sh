# You deleted summary.log too, and left the failed Pods.
#breaks 3, constraints
ssh node01 "sudo rm -r /var/log/batch"
