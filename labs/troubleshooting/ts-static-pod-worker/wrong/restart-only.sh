# You restarted the kubelet without fixing the cause.
ssh __NODE__ sudo systemctl restart kubelet
