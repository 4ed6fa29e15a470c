# You restarted only the kubelet, which exits again with the same error.
#breaks 1, 2
ssh __NODE__ sudo systemctl restart kubelet
sleep 60
