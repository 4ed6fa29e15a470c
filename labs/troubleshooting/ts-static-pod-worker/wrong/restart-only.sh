# You restarted the kubelet without fixing the cause.
#breaks 1
ssh __NODE__ sudo systemctl restart kubelet
